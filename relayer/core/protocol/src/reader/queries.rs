//! Pairs each query with the type of its answer, and each list with its pagination key.

use std::pin::Pin;

use folkmoot_api::accounts::Accounts;
use folkmoot_api::books::PendingEntry;
use folkmoot_api::bylaws::{BylawsView, Formalities, Seating};
use folkmoot_api::document::DocumentKind;
use folkmoot_api::founding::FoundingView;
use folkmoot_api::funding::{Budget, PendingStake};
use folkmoot_api::invitation::Batch;
use folkmoot_api::joint_books::JointBooks;
use folkmoot_api::meetings::{MeetingsView, Motion};
use folkmoot_api::msg::{
    AdmissionView, AllowanceSpendView, AskView, BallotView, BooksStep, CharterView, ClaimKey,
    ClaimView, ConcernView, ContentView, CycleView, DelegationView, DocumentView, GroupView,
    HouseView, KeysView, NoticeView, ObjectionRef, ObjectionView, PayOutView, ProposalId,
    ProposalView, QueryMsg, Receipt, RoleView, SeatId, SeatView, SeatVoteView, StakeView,
    SubgroupView, TreasurySum, TreasuryView, UplinkView, VersionView, WeightView,
};
use folkmoot_api::silence::Silence;
use folkmoot_api::special_rules::{AppliedRule, OfficeView, SpecialRules};
use folkmoot_chain::{ChainError, Page};

use super::{GroupReader, QueryError};

/// The result of each query's `send` function. That function isn't generic or async, so the answer's deserializer is
/// compiled here once, and not in every crate that makes the query.
type Answer<'a, T> = Pin<Box<dyn Future<Output = Result<T, ChainError>> + Send + 'a>>;

/// Builds the query for a page from the last entry so far and the page size.
type PageQuery<'a, T> = &'a (dyn Fn(Option<&T>, u32) -> QueryMsg + Sync);

/// Defines a method for each query with a single answer. Its parameters are the query's fields.
macro_rules! queries {
    ($($(#[$doc:meta])+ fn $name:ident($($field:ident: $kind:ty),*) -> $answer:ty = $query:ident;)+) => {
        impl<E: QueryError> GroupReader<'_, E> {$(
            $(#[$doc])+
            pub async fn $name(&self, $($field: $kind),*) -> Result<$answer, E> {
                fn send<'a>(reader: GroupReader<'a>, query: &'a QueryMsg) -> Answer<'a, $answer> {
                    Box::pin(reader.client.smart(reader.address, query))
                }
                let query = QueryMsg::$query { $($field: $field.to_owned()),* };
                self.map_error(send(self.with_error(), &query).await).await
            }
        )+}
    };
}

/// Like `queries`, for paginated lists. The closure after `by` returns an entry's pagination key.
macro_rules! lists {
    ($($(#[$doc:meta])+ fn $name:ident($($field:ident: $kind:ty),*) -> Vec<$entry:ty> = $query:ident, by $key:expr;)+) => {
        impl<E: QueryError> GroupReader<'_, E> {$(
            $(#[$doc])+
            pub async fn $name(&self, $($field: $kind),*) -> Result<Vec<$entry>, E> {
                fn send<'a>(reader: GroupReader<'a>, page: PageQuery<'a, $entry>) -> Answer<'a, Vec<$entry>> {
                    Box::pin(reader.client.list(reader.address, usize::MAX, page))
                }
                let page = |last: Option<&$entry>, limit| QueryMsg::$query {
                    start_after: last.map($key),
                    limit: Some(limit),
                    $($field: $field.to_owned(),)*
                };
                self.map_error(send(self.with_error(), &page).await).await
            }
        )+}
    };
}

queries! {
    /// Returns the group's name and totals. Unlike [`GroupReader::group`], it doesn't check the contract's version.
    fn group_view() -> GroupView = Group;
    /// Returns a version of the charter, by default the current one.
    fn charter_version(version: Option<u32>) -> CharterView = Charter;
    /// Returns a version of a document, by default the latest.
    fn document(kind: DocumentKind, version: Option<u32>) -> DocumentView = Document;
    /// Returns a seat, even if it has left.
    fn seat(seat: SeatId) -> SeatView = Seat;
    /// Returns the seat that a wallet or contract holds.
    fn seat_of(holder: &str) -> Option<SeatView> = SeatOf;
    /// Returns the seats that represent this group in joint groups.
    fn representatives() -> Vec<SeatView> = Representatives;
    /// Returns the roles, with their holders and nominees.
    fn roles() -> Vec<RoleView> = Roles;
    /// Returns a proposal's status, rules and tally.
    fn proposal(proposal: ProposalId) -> ProposalView = ProposalView;
    /// Returns a proposal's text and actions.
    fn content(proposal: ProposalId) -> ContentView = Content;
    /// Returns the earlier versions of an amended proposal, oldest first.
    fn versions(proposal: ProposalId) -> Vec<VersionView> = Versions;
    /// Returns the record of a decision. Fails while the vote is open, or if it was withdrawn or superseded.
    fn receipt(proposal: ProposalId) -> Receipt = Receipt;
    /// Returns a seat's latest ballot on a proposal.
    fn ballot(proposal: ProposalId, seat: SeatId) -> Option<BallotView> = Ballot;
    /// Returns a seat's weight in a proposal's electorate, and the seats that have delegated to it.
    fn weight_view(proposal: ProposalId, seat: SeatId) -> WeightView = Weight;
    /// Returns the weights and ballots of up to 100 seats, in the order given. Contracts before version 0.4.0 refuse
    /// this query.
    fn seat_votes(proposal: ProposalId, seats: Vec<SeatId>) -> Vec<SeatVoteView> = SeatVotes;
    /// Returns this group's mirror of another group's proposal.
    fn mirror_of(group: &str, proposal: ProposalId) -> Option<ProposalView> = MirrorOf;
    /// Returns this group's conditions for joining, and whether `group` meets them.
    fn admission(group: String) -> AdmissionView = Admission;
    /// Returns the oversight groups that review this group's decisions.
    fn houses() -> Vec<HouseView> = Houses;
    /// Returns the notice of an overseen group's decision, or `None` if none was received.
    fn notice(group: &str, proposal: ProposalId) -> Option<NoticeView> = Notice;
    /// Returns the totals of up to 100 denominations. It omits those that arrived only by plain transfer.
    fn treasury_view() -> TreasuryView = Treasury;
    /// Returns a seat's stake in each denomination.
    fn stakes(seat: SeatId) -> Vec<StakeView> = Stakes;
    /// Returns a seat's payout address, and any pending change to it.
    fn pay_out(seat: SeatId) -> PayOutView = PayOut;
    /// Returns the entries in the books that are waiting to be confirmed. Contracts before version 0.4.0 refuse this query.
    fn pending_entries() -> Vec<PendingEntry> = PendingEntries;
    /// Returns a joint group's books, if it keeps any. Contracts before version 0.4.1 refuse this query.
    fn joint_books() -> Option<JointBooks> = JointBooks;
    /// Returns a committee's budget. Contracts before version 0.4.1 refuse this query.
    fn budget() -> Option<Budget> = Budget;
    /// Returns the earliest message that the books are waiting for. Contracts before version 0.4.1 refuse this query.
    fn next_books_step() -> Option<BooksStep> = NextBooksStep;
    /// Returns the bylaws and the tellers. Contracts before version 0.4.0 refuse this query.
    fn bylaws() -> BylawsView = Bylaws;
    /// Returns what the bylaws require of a proposal. Contracts before version 0.4.0 refuse this query.
    fn formalities(proposal: ProposalId) -> Option<Formalities> = Formalities;
    /// Returns who took office in an election. Contracts before version 0.4.1 refuse this query.
    fn seating(proposal: ProposalId) -> Option<Seating> = Seating;
    /// Returns the rules for meetings. Contracts before version 0.4.1 refuse this query.
    fn meetings() -> MeetingsView = Meetings;
    /// Returns a motion's meeting and amendments. Contracts before version 0.4.1 refuse this query.
    fn motion(proposal: ProposalId) -> Option<Motion> = Motion;
    /// Returns the partners' accounts in a joint group's books.
    fn accounts() -> Option<Accounts> = Accounts;
    /// Lists the member groups that are ignoring joint votes.
    fn silent_groups() -> Vec<Silence> = SilentGroups;
    /// Returns the special rules, which are empty if the group has none.
    fn special_rules() -> SpecialRules = SpecialRules;
    /// Lists each special rule that names an office, with the use of its limits.
    fn offices() -> Vec<OfficeView> = Offices;
    /// Returns how special rules apply to a proposal, or `None` if only its procedure does.
    fn applied_rule(proposal: ProposalId) -> Option<AppliedRule> = AppliedRule;
    /// Returns the offices that are reserved for founding officers, and what the group is still waiting for.
    fn founding() -> FoundingView = Founding;
}

lists! {
    /// Returns the latest version of each document.
    fn documents() -> Vec<DocumentView> = Documents, by |document| document.kind.clone();
    /// Returns every version of a document, oldest first.
    fn document_versions(kind: &DocumentKind) -> Vec<DocumentView> = DocumentVersions, by |document| document.version;
    /// Returns the payments from a role's allowance, oldest first.
    fn allowance_spends(role: &str) -> Vec<AllowanceSpendView> = AllowanceSpends, by |payment| payment.number;
    /// Returns every seat's delegation.
    fn delegations() -> Vec<DelegationView> = Delegations, by |delegation| delegation.seat;
    /// Returns the recovery plans and pending changes of all seats. Contracts before version 0.4.0 refuse this query.
    fn all_keys() -> Vec<KeysView> = Keys, by |keys| keys.seat;
    /// Returns the batches of invitations, oldest first. Contracts before version 0.4.0 refuse this query.
    fn invitations() -> Vec<Batch> = Invitations, by |batch| batch.batch;
    /// Returns the objections to every version of a proposal.
    fn objections(proposal: ProposalId) -> Vec<ObjectionView> = Objections, by |objection| ObjectionRef {
        version: objection.version,
        seat: objection.seat,
    };
    /// Returns each seat's latest ballot on a proposal, in seat order.
    fn ballots(proposal: ProposalId) -> Vec<BallotView> = Ballots, by |ballot| ballot.seat;
    /// Returns the links to the joint groups that this group has joined or offered to join.
    fn uplinks() -> Vec<UplinkView> = Uplinks, by |link| link.group.clone();
    /// Returns the fan-out state of each group seat in a proposal.
    fn asks(proposal: ProposalId) -> Vec<AskView> = Asks, by |ask| ask.seat;
    /// Returns the groups that this group founded.
    fn subgroups() -> Vec<SubgroupView> = Subgroups, by |subgroup| subgroup.number;
    /// Returns the groups that this group oversees.
    fn reviewed() -> Vec<HouseView> = Reviewed, by |link| link.group.clone();
    /// Returns the notices of all of an overseen group's decisions.
    fn notices(group: &str) -> Vec<NoticeView> = Notices, by |notice| notice.proposal;
    /// Returns the concerns that members have raised about an overseen group's decision.
    fn concerns(group: &str, proposal: ProposalId) -> Vec<ConcernView> = Concerns, by |concern| concern.seat;
    /// Returns the stakes in the books that don't count yet. Contracts before version 0.4.1 refuse this query.
    fn pending_stakes() -> Vec<PendingStake> = PendingStakes, by |pending| pending.stake.seat;
    /// Returns every funding cycle in a denomination, oldest first.
    fn cycles(denom: &str) -> Vec<CycleView> = Cycles, by |cycle| cycle.cycle;
    /// Returns everything that the group owes and hasn't paid yet.
    fn claims() -> Vec<ClaimView> = Claims, by |claim| ClaimKey {
        claimant: claim.claimant.clone(),
        denom: claim.amount.denom.clone(),
    };
}

impl<E: QueryError> GroupReader<'_, E> {
    /// Returns the current charter.
    pub async fn charter(&self) -> Result<CharterView, E> {
        self.charter_version(None).await
    }

    /// Returns all seats in order, including those that have left.
    pub async fn seats(&self) -> Result<Vec<SeatView>, E> {
        self.first_seats(usize::MAX).await
    }

    /// Returns the first `count` seats, and fetches no more pages than that needs.
    pub async fn first_seats(&self, count: usize) -> Result<Vec<SeatView>, E> {
        self.seats_after(None, count).await
    }

    /// Returns up to `count` seats with higher numbers than `after`.
    pub async fn seats_after(
        &self,
        after: Option<SeatId>,
        count: usize,
    ) -> Result<Vec<SeatView>, E> {
        let page = |last: Option<&SeatView>, limit| QueryMsg::Seats {
            start_after: last.map(|seat| seat.seat).or(after),
            limit: Some(limit),
        };
        let answer = self.client.list(self.address, count, page).await;
        let mut seats = self.map_error(answer).await?;
        seats.truncate(count);
        Ok(seats)
    }

    /// Returns the recovery plans and pending changes of the seats with higher numbers than `after`.
    pub async fn keys_after(&self, after: Option<SeatId>) -> Result<Vec<KeysView>, E> {
        let page = |last: Option<&KeysView>, limit| QueryMsg::Keys {
            start_after: last.map(|keys| keys.seat).or(after),
            limit: Some(limit),
        };
        self.list(page).await
    }

    /// Returns the first `count` ballots of the seats with higher numbers than `after`, and possibly more.
    pub async fn ballots_after(
        &self,
        proposal: ProposalId,
        after: Option<SeatId>,
        count: usize,
    ) -> Result<Vec<BallotView>, E> {
        let page = |last: Option<&BallotView>, limit| QueryMsg::Ballots {
            proposal,
            start_after: last.map(|ballot| ballot.seat).or(after),
            limit: Some(limit),
        };
        let answer = self.client.list(self.address, count, page).await;
        self.map_error(answer).await
    }

    /// Returns a seat's recovery plan and pending changes, or `None` if it never had any.
    pub async fn keys_of(&self, seat: SeatId) -> Result<Option<KeysView>, E> {
        let (start_after, limit) = (Some(SeatId(seat.0.saturating_sub(1))), Some(1));
        let next: Vec<KeysView> = self.query(QueryMsg::Keys { start_after, limit }).await?;
        Ok(next.into_iter().find(|keys| keys.seat == seat))
    }

    /// Checks whether the contract accepts orders in the payment format, which came with the `keys` query.
    ///
    /// The stored version can't tell: the embedded chain runs today's code for groups of earlier releases too.
    pub async fn takes_payment_format(&self) -> Result<bool, E> {
        match self.with_error::<ChainError>().keys_of(SeatId(1)).await {
            Err(error) if error.is_unknown_query() => Ok(false),
            answer => self.map_error(answer.map(|_| true)).await,
        }
    }

    /// Whether the contract knows `confirm_officers`, `propose_under` and `offer_seat`, which came with the `founding` query.
    pub async fn takes_special_rules(&self) -> Result<bool, E> {
        match self.with_error::<ChainError>().founding().await {
            Err(error) if error.is_unknown_query() => Ok(false),
            answer => self.map_error(answer.map(|_| true)).await,
        }
    }

    /// Returns all proposals. Unlike [`GroupReader::proposals`], it fails if one is of an unknown kind.
    pub async fn proposals_newest_first(&self) -> Result<Vec<ProposalView>, E> {
        let page = |last: Option<&ProposalView>, limit| QueryMsg::Proposals {
            start_after: last.map(|view| view.proposal),
            limit: Some(limit),
            newest_first: true,
        };
        self.list(page).await
    }

    /// Returns up to `limit` proposals, and at most 100, starting with the newest.
    pub async fn latest_proposals(&self, limit: u32) -> Result<Vec<ProposalView>, E> {
        let query = QueryMsg::Proposals {
            start_after: None,
            limit: Some(limit),
            newest_first: true,
        };
        self.query(query).await
    }

    /// Returns a seat's weight in a proposal's electorate.
    pub async fn weight(&self, proposal: ProposalId, seat: SeatId) -> Result<u64, E> {
        Ok(self.weight_view(proposal, seat).await?.weight)
    }

    /// Returns the vetoes of an overseen group's decisions that have been neither delivered nor reported as failed.
    pub async fn vetoes_about(&self, group: &str) -> Result<Vec<ProposalId>, E> {
        let notices = self.notices(group).await?;
        let open = notices.into_iter().filter(|notice| !notice.closed);
        Ok(open.filter_map(|notice| notice.veto).collect())
    }

    /// Checks whether a proposal is a veto that has been neither delivered nor reported as failed.
    pub async fn holds_by_veto(&self, proposal: ProposalId) -> Result<bool, E> {
        let content = self.content(proposal).await?;
        let Some((group, about)) = content.veto() else {
            return Ok(false);
        };
        let notice = self.notice(group, about).await?;
        Ok(notice.is_some_and(|notice| notice.is_held_by(proposal)))
    }

    /// Returns a page of the treasury's totals, and whether there may be more. `gifts` selects the denominations that
    /// only outsiders have donated, instead of those that the group uses.
    pub async fn sums(
        &self,
        gifts: bool,
        start_after: Option<String>,
    ) -> Result<(Vec<TreasurySum>, bool), E> {
        let query = |limit| {
            let (start_after, limit) = (start_after.clone(), Some(limit));
            if gifts {
                QueryMsg::Gifts { start_after, limit }
            } else {
                QueryMsg::Sums { start_after, limit }
            }
        };
        let page = self.client.page(self.address, query).await;
        let page: Page<TreasurySum> = self.map_error(page).await?;
        Ok((page.entries, page.more))
    }
}
