//! The limits of one link. They keep a faulty or hostile partner from using up this site's storage and fees.

use folkmoot_rules::Seconds;

/// In bytes of JSON. A longer text must travel beside the statement, which then holds its hash.
pub const MAX_STATEMENT: usize = 16_384;
/// The unanswered questions that a partner can have at once. Each one is a proposal that members must read.
pub const MAX_OPEN_QUESTIONS: usize = 20;
pub const MAX_REQUESTS_A_DAY: u32 = 200;
/// The total size of a partner's requests, in bytes, from which further ones are refused.
pub const MAX_REQUEST_BYTES: u64 = 50_000_000;
/// The kinds of document in a profile. Each costs a query.
pub const MAX_DOCUMENTS: usize = 10;
/// In bytes, for each name, URL and address in the terms.
pub const MAX_FIELD: usize = 256;
/// In characters. The group's error can quote a whole message.
pub const MAX_REASON: usize = 300;
/// The statements that one query returns.
pub const MAX_PAGE: u32 = 30;
/// The sets of replaced keys that can still end the link. The oldest are kept, so a thief can't push them out.
pub const MAX_RETIRED_KEYS: usize = 4;
/// The gas for one call to the group, which is enough to store the longest proposal that fits in a statement.
pub const GROUP_GAS: u64 = 5_000_000;

/// How far an epoch may be ahead of this chain's clock. A distant one would prevent all later restores.
pub const MAX_CLOCK_SKEW: Seconds = Seconds::hours(1);
/// How long replaced keys can still end the link, in case a thief replaced them.
pub const RETIRED_KEYS_LAST: Seconds = Seconds::days(7);
/// How long a statement must go unanswered before a group can dismiss its oversight group.
pub const SILENCE: Seconds = folkmoot_api::silence::SILENCE;
/// How often an unchanged profile can be sent again, to show that the link works.
pub const HEARTBEAT: Seconds = Seconds::days(1);
/// The pause before a refused notice can be sent again.
pub const RESEND_AFTER: Seconds = Seconds::hours(1);

/// Added to a partner's proposal numbers for each of its restores, because a restored group reuses numbers.
pub const RESTORE_OFFSET: u64 = 1 << 32;
/// A proposal that this group opens on the other site is known here as this number plus its statement's number.
pub const FIRST_HANDLE: u64 = 1 << 48;
