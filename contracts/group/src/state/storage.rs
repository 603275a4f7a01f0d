//! The index of storage keys, and pagination helpers. Each module keeps its keys private and exposes domain operations.
//!
//! Keys are one character long, because every byte of a key costs gas on each write:
//!
//! | Module | Keys |
//! |---|---|
//! | [`proposals::proposal_store`](crate::state::proposals::proposal_store) | `p` proposals, `q` their state, `x` texts, `a` actions, `b` ballots, `m` mirrors, `e` failures, `T` deposits |
//! | [`ballots::objections`](crate::ballots::objections) | `o` objections |
//! | [`proposals::versions`](crate::state::proposals::versions) | `v` earlier versions |
//! | `proposals::outdated` | `7` when the bylaws last changed, `^` the latest decision on other settings |
//! | `proposals::motions::records` | `=` the rules for meetings, `@` motions |
//! | `proposals::voting_start` | `{` when voting started after a notice |
//! | [`seats::registry`](crate::state::seats::registry) | `s` seats, `h` their holders, `w` past weights, `t` totals, `u` past totals, `g` group seats, `f` former groups |
//! | [`roles::roster`](crate::state::roles::roster) | `R` office holders, `Q` nominations and the use of allowances, `A` allowance payments |
//! | `roles::reservations` | `&` reserved offices |
//! | `special_rules` | `<` the rules, `>` the use of their limits, `?` recalls and elections by role, `[` recalls and removals by seat, `]` admissions |
//! | `seats::offers` | `}` seats that delegates offer to their groups, `\|` the keys that signed the offers |
//! | [`charter::charter_store`](crate::state::charter::charter_store) | `c` the current charter, `d` earlier charters |
//! | [`lifecycle::group`](crate::state::lifecycle::group) | `i` the group itself |
//! | [`optimistic_approval::review_store`](crate::state::optimistic_approval::review_store) | `H` overseers of this group, `J` groups it reviews, `N` review requests, `O` concerns, `Z` unanswered ratifications, `K` unanswered requests |
//! | `optimistic_approval::watched` | `_` decisions under review, and recent vetoes |
//! | [`joint_voting::ask_results`](crate::joint_voting::ask_results) | `k` asks to group seats |
//! | [`joint_voting::silence`](crate::joint_voting::silence) | `~` group seats that ignore or skip votes |
//! | [`links::unlink`](crate::links::unlink) | `F` undelivered unlink messages |
//! | [`joint_voting::upstream_proposals`](crate::joint_voting::upstream_proposals) | `E` proposals in parent groups that a decision opened |
//! | [`links::uplinks`](crate::state::links::uplinks) | `l` links to parent groups |
//! | [`documents::document_store`](crate::state::documents::document_store) | `D` documents, `U` the latest version of each |
//! | [`lifecycle::subgroups`](crate::state::lifecycle::subgroups) | `B` groups that this one founded |
//! | [`treasury::ledger`](crate::state::treasury::ledger) | `y` totals of known denominations, `Y` totals of shelved denominations, `G` the shelf order, `L` claims |
//! | [`treasury::stakes`](crate::state::treasury::stakes) | `S` stakes and pledges, `C` cycles, `n` past pledges, `j` when a seat changed hands, `;` settled contributions |
//! | [`treasury::payouts`](crate::state::treasury::payouts) | `P` pay-out addresses |
//! | [`seats::delegations`](crate::state::seats::delegations) | `V` delegations, `W` past delegations, `X` each delegate's delegators |
//! | [`orders::replay`](crate::orders::replay) | `z` used orders, `r` cancelled orders |
//! | [`seats::keys`](crate::state::seats::keys) | `I` recovery plans, recoveries, and which wallet began a pending change, `8` completed recoveries, `:` completed handovers, `.` the latest handover by officers |
//! | [`seats::batches`](crate::state::seats::batches) | `M` batches of invitations, `1` claimed invitations, `9` the keys that approved batches |
//! | [`treasury::books`](crate::state::treasury::books) | `2` entries that are waiting to be confirmed |
//! | `treasury::pending_stakes` | `0` stakes that don't count yet, `+` who contested them |
//! | `treasury::contributions` | `#` contributions to a group that is waiting for its voters |
//! | `treasury::cancelling` | `!` payments that a decision has cancelled |
//! | `treasury::payment_limit` | `$` costs that were paid within the limit |
//! | `treasury::budgets` | `-` budgets of committees, `*` their parts from cycles' pools |
//! | [`bylaws::settings`](crate::state::bylaws::settings) | `3` the bylaws and the tellers |
//! | `bylaws::seating` | `6` who took office after each election |
//! | [`joint_books::books_store`](crate::state::joint_books::books_store) | `4` the joint books, `%` approved shares |
//! | `joint_books::venture` | `(` the partners' accounts |
//! | `joint_books::payment_index` | `)` unfinished payments from the joint books |
//! | [`joint_books::partner`](crate::joint_books::partner) | `5` shares paid into parent groups |
//! | [`crate::migrations`] | `contract_info`, as cw2 names it |

use cw_storage_plus::Bound;
use folkmoot_rules::visible;

use crate::error::ContractError;
use crate::limits::{DEFAULT_PAGE, MAX_FAILURE, MAX_PAGE};
use crate::msg::SeatId;

/// The keys of all [`Single`](crate::state::table::Single) records.
pub(crate) const SINGLES: &[u8] = b"&().2347=_cit";

/// The namespaces of all [`Table`](crate::state::table::Table)s. The other namespaces hold JSON, which has no version.
pub(crate) const TABLES: &[u8] =
    b"!#$%*+-015689:;<>?@ABCDFHIJKLMNOPQRSTUVWXYZ[]^abdklnopqsuvxy{|}~";

/// Returns the page size: the requested limit or the default, capped at the maximum.
pub(crate) fn page_size(limit: Option<u32>) -> usize {
    usize::try_from(limit.unwrap_or(DEFAULT_PAGE).min(MAX_PAGE)).unwrap_or_default()
}

/// Returns the range bound that starts after a key.
pub(crate) fn bound_after<'a, K: cw_storage_plus::PrimaryKey<'a>>(
    key: Option<impl Into<K>>,
) -> Option<Bound<'a, K>> {
    key.map(|key| Bound::exclusive(key))
}

/// Reads pages until `wanted` items pass the filter or none are left, so that only the last page of a list is short.
pub(crate) fn collect_filtered_page<T, U>(
    mut cursor: Option<SeatId>,
    wanted: usize,
    read: impl Fn(Option<SeatId>) -> Result<Vec<(SeatId, T)>, ContractError>,
    keep: impl Fn(SeatId, T) -> Result<Option<U>, ContractError>,
) -> Result<Vec<U>, ContractError> {
    let mut kept = Vec::new();
    while kept.len() < wanted {
        let items = read(cursor)?;
        let Some((last, _)) = items.last() else {
            break;
        };
        cursor = Some(*last);
        for (id, item) in items {
            kept.extend(keep(id, item)?);
        }
    }
    kept.truncate(wanted);
    Ok(kept)
}

/// Reduces another contract's error text to one line of visible characters, truncated at a character boundary.
pub(crate) fn shorten_error_text(reason: &str) -> String {
    let mut reason = visible(reason, false);
    let mut end = MAX_FAILURE.min(reason.len());
    while !reason.is_char_boundary(end) {
        end = end.saturating_sub(1);
    }
    reason.truncate(end);
    reason
}
