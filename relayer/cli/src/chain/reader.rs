//! Typed queries to a group's contract. Paginated lists are fetched in full.

use cosmwasm_std::Coin;
use folkmoot_chain::{ChainError, Client, Node, Page};
use folkmoot_daemon::relay::Contract;
use folkmoot_group::document::DocumentKind;
use folkmoot_group::msg::{
    AdmissionView, BallotView, CharterView, ClaimKey, ClaimView, ContentView, CycleView,
    DelegationView, DocumentView, GroupView, HouseView, KeysView, NoticeView, ObjectionRef,
    ObjectionView, PayOutView, ProposalId, ProposalView, QueryMsg, RoleView, SeatId, SeatView,
    StakeView, SubgroupView, TreasurySum, TreasuryView, UplinkView, WeightView,
};
use folkmoot_journal::{Treasury, freezes_seat};
use serde::de::DeserializeOwned;

use super::errors;
use crate::CliError;

/// The most denominations to list that arrived only by plain transfer. It is limited because anyone can send a new one.
const MAX_TRANSFERRED: usize = 100;

/// Queries one group's contract.
#[derive(Debug, Clone, Copy)]
pub struct Reader<'a> {
    client: &'a Client,
    group: &'a str,
}

impl<'a> Reader<'a> {
    pub fn new(client: &'a Client, group: &'a str) -> Self {
        Self { client, group }
    }

    /// Returns the underlying chain client.
    pub fn client(&self) -> &'a Client {
        self.client
    }

    /// Returns a reader for another group on the same chain.
    pub fn of<'b>(&self, group: &'b str) -> Reader<'b>
    where
        'a: 'b,
    {
        Reader::new(self.client, group)
    }

    pub fn address(&self) -> &'a str {
        self.group
    }

    async fn query_contract<R: DeserializeOwned>(&self, query: &QueryMsg) -> Result<R, CliError> {
        self.explain_errors(self.client.smart(self.group, query).await)
            .await
    }

    /// Converts a failed query to an error that a user can understand.
    async fn explain_errors<R>(&self, answer: Result<R, ChainError>) -> Result<R, CliError> {
        match answer {
            Ok(answer) => Ok(answer),
            Err(ChainError::Refused { refusal, .. }) => {
                Err(self.refused(errors::contract_message(&refusal)).await)
            }
            Err(error) => Err(Contract::new(self.client, self.group)
                .explain(error)
                .await
                .into()),
        }
    }

    /// Fetches every page of a list. `query` builds the request from the last entry so far and the page size.
    async fn all<R: DeserializeOwned>(
        &self,
        query: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, CliError> {
        self.at_least(usize::MAX, query).await
    }

    /// Like [`Self::all`], but stops after the page that brings the total to `min_entries`.
    async fn at_least<R: DeserializeOwned>(
        &self,
        min_entries: usize,
        query: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, CliError> {
        let found = self.client.list(self.group, min_entries, query).await;
        self.explain_errors(found).await
    }

    /// Explains a rejected query: either there is no contract at the address, or the contract returned an error.
    async fn refused(&self, reason: String) -> CliError {
        match self.client.contract_info(self.group).await {
            Ok(None) => CliError::refused(format!(
                "there is no group at {} on chain {} (node {})",
                self.group,
                self.client.chain_id(),
                self.client.node_host()
            )),
            _ => CliError::refused(format!("group {}: {reason}", self.group)),
        }
    }

    /// Returns the time of the latest block, which is the time that the contract uses.
    pub async fn now(&self) -> Result<u64, CliError> {
        Ok(self.client.status().await?.time)
    }

    pub async fn group(&self) -> Result<GroupView, CliError> {
        self.query_contract(&QueryMsg::Group {}).await
    }

    /// Returns a version of the charter, by default the current one.
    pub async fn charter(&self, version: Option<u32>) -> Result<CharterView, CliError> {
        self.query_contract(&QueryMsg::Charter { version }).await
    }

    /// Returns the seat that a wallet or contract holds.
    pub async fn seat_of(&self, holder: &str) -> Result<Option<SeatView>, CliError> {
        let holder = holder.to_owned();
        self.query_contract(&QueryMsg::SeatOf { holder }).await
    }

    /// Like [`Self::seat_of`], but fails if there is no seat. `group` is how the error refers to the group.
    pub async fn require_seat(&self, wallet: &str, group: &str) -> Result<SeatView, CliError> {
        let seat = self.seat_of(wallet).await?;
        seat.ok_or_else(|| CliError::refused(format!("{wallet} holds no seat of {group}")))
    }

    pub async fn seat(&self, seat: SeatId) -> Result<SeatView, CliError> {
        self.query_contract(&QueryMsg::Seat { seat }).await
    }

    /// A seat's recovery plan and pending changes, or `None` if it never had any.
    pub async fn keys(&self, seat: SeatId) -> Result<Option<KeysView>, CliError> {
        match Contract::new(self.client, self.group).keys_of(seat).await {
            Err(error) if error.is_unknown_query() => Err(CliError::refused(format!(
                "group {} runs a contract older than 0.4.0, which has no recovery: propose `folkmoot group upgrade` first",
                self.group
            ))),
            answer => self.explain_errors(answer).await,
        }
    }

    /// Whether a recovery keeps a seat from moving its money. Contracts before version 0.4.0 freeze nothing.
    pub async fn is_frozen(&self, seat: SeatId) -> Result<bool, CliError> {
        let keys = match Contract::new(self.client, self.group).keys_of(seat).await {
            Err(error) if error.is_unknown_query() => None,
            answer => self.explain_errors(answer).await?,
        };
        let Some(recovery) = keys.and_then(|keys| keys.recovery) else {
            return Ok(false);
        };
        let (group, now) = (self.group().await?, self.now().await?);
        let sunset = self.charter(None).await?.charter.sunset;
        Ok(freezes_seat(&recovery, &group, sunset, now))
    }

    /// Whether the group's contract accepts orders in the payment format.
    pub async fn takes_payment_format(&self) -> Result<bool, CliError> {
        let contract = Contract::new(self.client, self.group);
        self.explain_errors(contract.takes_payment_format().await)
            .await
    }

    /// Returns the first `most` seats, in order.
    pub async fn seats(&self, most: usize) -> Result<Vec<SeatView>, CliError> {
        let next = |last: Option<&SeatView>, limit| QueryMsg::Seats {
            start_after: last.map(|seat| seat.seat),
            limit: Some(limit),
        };
        let mut seats = self.at_least(most, next).await?;
        seats.truncate(most);
        Ok(seats)
    }

    /// Returns the links to the joint groups that this group has joined or offered to join.
    pub async fn uplinks(&self) -> Result<Vec<UplinkView>, CliError> {
        self.all(|last: Option<&UplinkView>, limit| QueryMsg::Uplinks {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Returns the oversight groups that review this group's decisions.
    pub async fn houses(&self) -> Result<Vec<HouseView>, CliError> {
        self.query_contract(&QueryMsg::Houses {}).await
    }

    /// Returns the groups whose decisions this group reviews.
    pub async fn reviewed(&self) -> Result<Vec<HouseView>, CliError> {
        self.all(|last: Option<&HouseView>, limit| QueryMsg::Reviewed {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Returns this oversight group's notice of a reviewed group's proposal.
    pub async fn notice(
        &self,
        group: &str,
        proposal: ProposalId,
    ) -> Result<Option<NoticeView>, CliError> {
        let group = group.to_owned();
        self.query_contract(&QueryMsg::Notice { group, proposal })
            .await
    }

    /// Returns the roles and their holders.
    pub async fn roles(&self) -> Result<Vec<RoleView>, CliError> {
        self.query_contract(&QueryMsg::Roles {}).await
    }

    /// Returns every seat's delegation.
    pub async fn delegations(&self) -> Result<Vec<DelegationView>, CliError> {
        self.all(
            |last: Option<&DelegationView>, limit| QueryMsg::Delegations {
                start_after: last.map(|given| given.seat),
                limit: Some(limit),
            },
        )
        .await
    }

    pub async fn representatives(&self) -> Result<Vec<SeatView>, CliError> {
        self.query_contract(&QueryMsg::Representatives {}).await
    }

    /// Returns the latest version of each document.
    pub async fn documents(&self) -> Result<Vec<DocumentView>, CliError> {
        self.all(|last: Option<&DocumentView>, limit| QueryMsg::Documents {
            start_after: last.map(|document| document.kind.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Returns every version of a document.
    pub async fn document_versions(
        &self,
        kind: &DocumentKind,
    ) -> Result<Vec<DocumentView>, CliError> {
        self.all(
            |last: Option<&DocumentView>, limit| QueryMsg::DocumentVersions {
                kind: kind.clone(),
                start_after: last.map(|document| document.version),
                limit: Some(limit),
            },
        )
        .await
    }

    /// Returns a version of a document, by default the latest.
    pub async fn document(
        &self,
        kind: DocumentKind,
        version: Option<u32>,
    ) -> Result<DocumentView, CliError> {
        self.query_contract(&QueryMsg::Document { kind, version })
            .await
    }

    /// Returns the groups that this group founded.
    pub async fn subgroups(&self) -> Result<Vec<SubgroupView>, CliError> {
        self.all(|last: Option<&SubgroupView>, limit| QueryMsg::Subgroups {
            start_after: last.map(|subgroup| subgroup.number),
            limit: Some(limit),
        })
        .await
    }

    /// Returns this group's conditions for joining, and whether `group` meets them.
    pub async fn admission(&self, group: String) -> Result<AdmissionView, CliError> {
        self.query_contract(&QueryMsg::Admission { group }).await
    }

    /// Returns the treasury's totals, including denominations that arrived only by plain transfer.
    pub async fn treasury(&self) -> Result<TreasuryView, CliError> {
        let mut treasury: TreasuryView = self.query_contract(&QueryMsg::Treasury {}).await?;
        if treasury.more {
            return Ok(treasury);
        }
        // The contract isn't told about plain transfers, so only the bank knows their denominations.
        let mut balances = self.client.balances(self.group).await?;
        balances.retain(|(denom, _)| treasury.sums.iter().all(|sum| sum.balance.denom != *denom));
        let balances = balances
            .into_iter()
            .map(|(denom, amount)| Coin::new(amount, denom));
        treasury
            .sums
            .extend(balances.take(MAX_TRANSFERRED).map(Treasury::transferred));
        Ok(treasury)
    }

    /// Returns a page of the treasury's totals, and whether there may be more. `gifts` selects the denominations that
    /// only outsiders have donated, instead of those that the group uses.
    pub async fn sums(
        &self,
        gifts: bool,
        start_after: Option<String>,
    ) -> Result<(Vec<TreasurySum>, bool), CliError> {
        let query = |limit| {
            let (start_after, limit) = (start_after.clone(), Some(limit));
            match gifts {
                true => QueryMsg::Gifts { start_after, limit },
                false => QueryMsg::Sums { start_after, limit },
            }
        };
        let page = self.client.page(self.group, query).await;
        let page: Page<TreasurySum> = self.explain_errors(page).await?;
        Ok((page.entries, page.more))
    }

    /// Returns a seat's stakes in the treasury.
    pub async fn stakes(&self, seat: SeatId) -> Result<Vec<StakeView>, CliError> {
        self.query_contract(&QueryMsg::Stakes { seat }).await
    }

    /// Returns a seat's payout address, and any pending change to it.
    pub async fn pay_out(&self, seat: SeatId) -> Result<PayOutView, CliError> {
        self.query_contract(&QueryMsg::PayOut { seat }).await
    }

    /// Returns every funding cycle in a denomination.
    pub async fn cycles(&self, denom: &str) -> Result<Vec<CycleView>, CliError> {
        self.all(|last: Option<&CycleView>, limit| QueryMsg::Cycles {
            denom: denom.to_owned(),
            start_after: last.map(|cycle| cycle.cycle),
            limit: Some(limit),
        })
        .await
    }

    /// Returns everything that the group owes and hasn't paid yet.
    pub async fn claims(&self) -> Result<Vec<ClaimView>, CliError> {
        self.all(|last: Option<&ClaimView>, limit| QueryMsg::Claims {
            start_after: last.map(|claim| ClaimKey {
                claimant: claim.claimant.clone(),
                denom: claim.amount.denom.clone(),
            }),
            limit: Some(limit),
        })
        .await
    }

    /// Returns the proposals, newest first. Unless `all` is set, only those that can still change.
    pub async fn proposals(&self, all: bool) -> Result<Vec<ProposalView>, CliError> {
        let next = |last: Option<&ProposalView>, limit| QueryMsg::Proposals {
            start_after: last.map(|view| view.proposal),
            limit: Some(limit),
            newest_first: true,
        };
        let mut found = self.all(next).await?;
        found.retain(|view| all || is_live(view));
        Ok(found)
    }

    pub async fn proposal(&self, proposal: ProposalId) -> Result<ProposalView, CliError> {
        self.query_contract(&QueryMsg::ProposalView { proposal })
            .await
    }

    /// Returns a proposal's text and actions.
    pub async fn content(&self, proposal: ProposalId) -> Result<ContentView, CliError> {
        self.query_contract(&QueryMsg::Content { proposal }).await
    }

    /// Returns the objections to every version of a proposal.
    pub async fn objections(&self, proposal: ProposalId) -> Result<Vec<ObjectionView>, CliError> {
        self.all(|last: Option<&ObjectionView>, limit| QueryMsg::Objections {
            proposal,
            start_after: last.map(|one| ObjectionRef {
                version: one.version,
                seat: one.seat,
            }),
            limit: Some(limit),
        })
        .await
    }

    /// Returns a seat's ballot, if it has one.
    pub async fn ballot(
        &self,
        proposal: ProposalId,
        seat: SeatId,
    ) -> Result<Option<BallotView>, CliError> {
        self.query_contract(&QueryMsg::Ballot { proposal, seat })
            .await
    }

    /// Returns a seat's weight in a proposal's electorate, and the seats that have delegated to it.
    pub async fn weight(&self, proposal: ProposalId, seat: SeatId) -> Result<WeightView, CliError> {
        self.query_contract(&QueryMsg::Weight { proposal, seat })
            .await
    }
}

/// Whether a proposal can still change. A mirror can until its result is rolled up or it is superseded.
fn is_live(view: &ProposalView) -> bool {
    use folkmoot_group::msg::Origin;
    match view.origin {
        Origin::Mirror { .. } | Origin::Review { .. } => {
            view.roll_up.is_none() && view.status.as_str() != "superseded"
        }
        Origin::Own { .. } | Origin::Outside { .. } => !view.status.is_final(),
    }
}
