//! Asks a group's contract, whole lists where the contract answers in pages.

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

use super::CliError;

/// Denominations that are listed although only plain transfers brought them. Anybody can send a new one.
const MAX_TRANSFERRED: usize = 100;

/// A group on a chain.
#[derive(Debug, Clone, Copy)]
pub struct Reader<'a> {
    client: &'a Client,
    group: &'a str,
}

impl<'a> Reader<'a> {
    /// The group at an address.
    pub fn new(client: &'a Client, group: &'a str) -> Self {
        Self { client, group }
    }

    /// What it asks through.
    pub fn client(&self) -> &'a Client {
        self.client
    }

    /// Another group on the same chain.
    pub fn of<'b>(&self, group: &'b str) -> Reader<'b>
    where
        'a: 'b,
    {
        Reader::new(self.client, group)
    }

    /// Its address.
    pub fn address(&self) -> &'a str {
        self.group
    }

    async fn ask<R: DeserializeOwned>(&self, query: &QueryMsg) -> Result<R, CliError> {
        self.told(self.client.smart(self.group, query).await).await
    }

    /// An answer, or an error in words for people.
    async fn told<R>(&self, answer: Result<R, ChainError>) -> Result<R, CliError> {
        match answer {
            Ok(answer) => Ok(answer),
            Err(ChainError::Refused { refusal, .. }) => {
                Err(self.refused(super::transaction::plain(&refusal)).await)
            }
            Err(error) => Err(Contract::new(self.client, self.group)
                .explain(error)
                .await
                .into()),
        }
    }

    /// A whole list: `query` asks for at most so many entries behind the last one that is known.
    async fn all<R: DeserializeOwned>(
        &self,
        query: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, CliError> {
        self.at_least(usize::MAX, query).await
    }

    /// The same, ended with the page on which so many are known.
    async fn at_least<R: DeserializeOwned>(
        &self,
        least: usize,
        query: impl Fn(Option<&R>, u32) -> QueryMsg,
    ) -> Result<Vec<R>, CliError> {
        let found = self.client.list(self.group, least, query).await;
        self.told(found).await
    }

    /// What a refused question means: no contract there, or the contract's own no.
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

    /// The time of the last block, which is what the contract counts with.
    pub async fn now(&self) -> Result<u64, CliError> {
        Ok(self.client.status().await?.time)
    }

    /// The group.
    pub async fn group(&self) -> Result<GroupView, CliError> {
        self.ask(&QueryMsg::Group {}).await
    }

    /// A charter; the one in force unless a version is named.
    pub async fn charter(&self, version: Option<u32>) -> Result<CharterView, CliError> {
        self.ask(&QueryMsg::Charter { version }).await
    }

    /// The seat that a wallet or contract holds.
    pub async fn seat_of(&self, holder: &str) -> Result<Option<SeatView>, CliError> {
        let holder = holder.to_owned();
        self.ask(&QueryMsg::SeatOf { holder }).await
    }

    /// The seat that a wallet holds. An error says of which group it holds none: by its name, or by its address.
    pub async fn seat_held(&self, wallet: &str, group: &str) -> Result<SeatView, CliError> {
        let seat = self.seat_of(wallet).await?;
        seat.ok_or_else(|| CliError::refused(format!("{wallet} holds no seat of {group}")))
    }

    /// A seat by its number.
    pub async fn seat(&self, seat: SeatId) -> Result<SeatView, CliError> {
        self.ask(&QueryMsg::Seat { seat }).await
    }

    /// A seat's recovery plan and pending changes, or `None` if it never had any.
    pub async fn keys(&self, seat: SeatId) -> Result<Option<KeysView>, CliError> {
        match Contract::new(self.client, self.group).keys_of(seat).await {
            Err(error) if error.is_unknown_query() => Err(CliError::refused(format!(
                "group {} runs a contract older than 0.4.0, which has no recovery: propose `folkmoot group upgrade` first",
                self.group
            ))),
            answer => self.told(answer).await,
        }
    }

    /// Whether a recovery keeps a seat from moving its money. Contracts before version 0.4.0 freeze nothing.
    pub async fn is_frozen(&self, seat: SeatId) -> Result<bool, CliError> {
        let keys = match Contract::new(self.client, self.group).keys_of(seat).await {
            Err(error) if error.is_unknown_query() => None,
            answer => self.told(answer).await?,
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
        self.told(contract.takes_payment_format().await).await
    }

    /// The seats in order, the first `most` of them.
    pub async fn seats(&self, most: usize) -> Result<Vec<SeatView>, CliError> {
        let next = |last: Option<&SeatView>, limit| QueryMsg::Seats {
            start_after: last.map(|seat| seat.seat),
            limit: Some(limit),
        };
        let mut seats = self.at_least(most, next).await?;
        seats.truncate(most);
        Ok(seats)
    }

    /// The groups above.
    pub async fn uplinks(&self) -> Result<Vec<UplinkView>, CliError> {
        self.all(|last: Option<&UplinkView>, limit| QueryMsg::Uplinks {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// The groups that look at this one's decisions.
    pub async fn houses(&self) -> Result<Vec<HouseView>, CliError> {
        self.ask(&QueryMsg::Houses {}).await
    }

    /// The groups whose decisions this one looks at.
    pub async fn reviewed(&self) -> Result<Vec<HouseView>, CliError> {
        self.all(|last: Option<&HouseView>, limit| QueryMsg::Reviewed {
            start_after: last.map(|link| link.group.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// The notice of a reviewed group's proposal.
    pub async fn notice(
        &self,
        group: &str,
        proposal: ProposalId,
    ) -> Result<Option<NoticeView>, CliError> {
        let group = group.to_owned();
        self.ask(&QueryMsg::Notice { group, proposal }).await
    }

    /// The roles and who holds them.
    pub async fn roles(&self) -> Result<Vec<RoleView>, CliError> {
        self.ask(&QueryMsg::Roles {}).await
    }

    /// Who lets whom carry their weight.
    pub async fn delegations(&self) -> Result<Vec<DelegationView>, CliError> {
        self.all(
            |last: Option<&DelegationView>, limit| QueryMsg::Delegations {
                start_after: last.map(|given| given.seat),
                limit: Some(limit),
            },
        )
        .await
    }

    /// The representatives.
    pub async fn representatives(&self) -> Result<Vec<SeatView>, CliError> {
        self.ask(&QueryMsg::Representatives {}).await
    }

    /// The latest version of each document.
    pub async fn documents(&self) -> Result<Vec<DocumentView>, CliError> {
        self.all(|last: Option<&DocumentView>, limit| QueryMsg::Documents {
            start_after: last.map(|document| document.kind.clone()),
            limit: Some(limit),
        })
        .await
    }

    /// Every version of a document.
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

    /// A document; the latest version unless one is named.
    pub async fn document(
        &self,
        kind: DocumentKind,
        version: Option<u32>,
    ) -> Result<DocumentView, CliError> {
        self.ask(&QueryMsg::Document { kind, version }).await
    }

    /// The groups that this one founded.
    pub async fn subgroups(&self) -> Result<Vec<SubgroupView>, CliError> {
        self.all(|last: Option<&SubgroupView>, limit| QueryMsg::Subgroups {
            start_after: last.map(|subgroup| subgroup.number),
            limit: Some(limit),
        })
        .await
    }

    /// What this group asks of another, and whether that fulfils it.
    pub async fn admission(&self, group: String) -> Result<AdmissionView, CliError> {
        self.ask(&QueryMsg::Admission { group }).await
    }

    /// The treasury.
    pub async fn treasury(&self) -> Result<TreasuryView, CliError> {
        let mut treasury: TreasuryView = self.ask(&QueryMsg::Treasury {}).await?;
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

    /// A page of the treasury's sums, in denominations that the group has to do with or that only strangers gave, and whether
    /// there may be more.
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
        let page: Page<TreasurySum> = self.told(page).await?;
        Ok((page.entries, page.more))
    }

    /// What a seat has in the treasury.
    pub async fn stakes(&self, seat: SeatId) -> Result<Vec<StakeView>, CliError> {
        self.ask(&QueryMsg::Stakes { seat }).await
    }

    /// Where a seat is paid to.
    pub async fn pay_out(&self, seat: SeatId) -> Result<PayOutView, CliError> {
        self.ask(&QueryMsg::PayOut { seat }).await
    }

    /// All cycles of a denomination.
    pub async fn cycles(&self, denom: &str) -> Result<Vec<CycleView>, CliError> {
        self.all(|last: Option<&CycleView>, limit| QueryMsg::Cycles {
            denom: denom.to_owned(),
            start_after: last.map(|cycle| cycle.cycle),
            limit: Some(limit),
        })
        .await
    }

    /// All that is due and not paid yet.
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

    /// Proposals, the newest first: all, or only those that can still change.
    pub async fn proposals(&self, all: bool) -> Result<Vec<ProposalView>, CliError> {
        let next = |last: Option<&ProposalView>, limit| QueryMsg::Proposals {
            start_after: last.map(|view| view.proposal),
            limit: Some(limit),
            newest_first: true,
        };
        let mut found = self.all(next).await?;
        found.retain(|view| all || is_alive(view));
        Ok(found)
    }

    /// A proposal.
    pub async fn proposal(&self, proposal: ProposalId) -> Result<ProposalView, CliError> {
        self.ask(&QueryMsg::ProposalView { proposal }).await
    }

    /// A proposal's text and actions.
    pub async fn content(&self, proposal: ProposalId) -> Result<ContentView, CliError> {
        self.ask(&QueryMsg::Content { proposal }).await
    }

    /// The objections to a proposal.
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

    /// A seat's ballot.
    pub async fn ballot(
        &self,
        proposal: ProposalId,
        seat: SeatId,
    ) -> Result<Option<BallotView>, CliError> {
        self.ask(&QueryMsg::Ballot { proposal, seat }).await
    }

    /// What a seat weighs in a proposal's electorate, and for whom it speaks there.
    pub async fn weight(&self, proposal: ProposalId, seat: SeatId) -> Result<WeightView, CliError> {
        self.ask(&QueryMsg::Weight { proposal, seat }).await
    }
}

/// Whether a proposal can still change: a passed mirror only until it is carried up.
fn is_alive(view: &ProposalView) -> bool {
    use folkmoot_group::msg::Origin;
    match view.origin {
        Origin::Mirror { .. } | Origin::Review { .. } => {
            view.roll_up.is_none() && view.status.as_str() != "superseded"
        }
        Origin::Own { .. } | Origin::Outside { .. } => !view.status.is_final(),
    }
}
