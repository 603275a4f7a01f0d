//! Validates orders against a group's state on chain.

use std::sync::Arc;

use cosmwasm_std::HexBinary;
use folkmoot_api::action::Action;
use folkmoot_api::limits::MAX_PERIOD_SECONDS;
use folkmoot_api::msg::{
    ExecuteMsg, KeysView, LinkState, OrderPlace, SeatView, SignedOrder, Subject,
};
use folkmoot_api::wallet::Holder;
use folkmoot_detail::detail;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::reader::Feature;
use folkmoot_rules::{ProposalId, SeatId};

use crate::contract::Roster;
use crate::intake::formalities::{check_wording_is_final, request_deadline};
use crate::intake::signable::Signable;
use crate::intake::{Intake, admission, lookup};

/// Validates the orders for one group.
pub(super) struct OrderValidator<'a> {
    intake: &'a Intake,
    group: &'a str,
    roster: Arc<Roster>,
}

/// The messages that a wallet can sign for an order.
pub(super) struct ToSign {
    pub plain: Signable,
    /// The payment format, if the act has payments and the group's contract accepts it.
    pub payment: Option<Signable>,
    /// The title of the order's subject. It may be empty.
    pub title: String,
}

impl<'a> OrderValidator<'a> {
    /// Loads a followed group.
    pub(super) async fn open(intake: &'a Intake, group: &'a str) -> Result<Self, Problem> {
        let roster = lookup::followed(intake, group).await?;
        intake.check_not_suspended(group)?;
        Ok(Self {
            intake,
            group,
            roster,
        })
    }

    pub(super) fn group_name(&self) -> &str {
        &self.roster.name
    }

    /// Builds the messages to sign. The order must refer to the current version of its subject.
    pub(super) async fn to_sign(&self, order: &SignedOrder) -> Result<ToSign, Problem> {
        let (title, content_hash) = self.subject(&order.act).await?;
        self.check_version(&order.act).await?;
        if content_hash != order.content_hash {
            let hex = |hash: Option<&HexBinary>| hash.map(HexBinary::to_hex).unwrap_or_default();
            let (now, found) = (hex(content_hash.as_ref()), hex(order.content_hash.as_ref()));
            let detail = detail!(
                "order-for-other-version",
                found = format!("{found:?}"),
                current = format!("{now:?}")
            );
            return Err(Problem::new(Code::OtherVersion, detail).with("content_hash", now));
        }
        let unreadable =
            |error: &dyn std::fmt::Display| Problem::malformed(detail!("act-unreadable", error));
        let json = order.act_json().map_err(|error| unreadable(&error))?;
        let place = OrderPlace {
            chain: self.intake.context.client.chain_id(),
            group: self.group,
            group_name: &self.roster.name,
            subject: &title,
        };
        let fields = order.fields(&json, &place).ok_or_else(not_an_act)?;
        let signable = |payments: &[String]| Signable {
            digest: fields.eip712_digest_with(payments),
            text: fields.text_with(payments),
            typed_data: fields.typed_data_with(payments),
        };
        let payments = order.act.payments();
        let shows_payments = !payments.is_empty() && self.takes_payment_format().await?;
        Ok(ToSign {
            plain: signable(&[]),
            payment: shows_payments.then(|| signable(&payments)),
            title,
        })
    }

    /// A contract that can't read one order refuses its whole batch, including other members' orders.
    async fn check_version(&self, act: &ExecuteMsg) -> Result<(), Problem> {
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("special rules {}", self.group);
        let came_with_special_rules = matches!(
            act,
            ExecuteMsg::ConfirmOfficers(_) | ExecuteMsg::ProposeUnder(_) | ExecuteMsg::OfferSeat(_)
        );
        let votes = matches!(act, ExecuteMsg::ProposeUnder(under) if under.vote);
        let needed = if is_about_succession(act) && !self.has(Feature::DelegateSuccession).await? {
            "0.5.0"
        } else if came_with_special_rules
            && !self
                .intake
                .cached(cache_key, contract.takes_special_rules())
                .await?
        {
            "0.4.2"
        } else if votes && !self.has(Feature::ProposersVote).await? {
            "0.4.4"
        } else {
            return Ok(());
        };
        let detail = detail!("message-needs-upgrade", version = needed);
        let problem = Problem::from_parts("/problems/would-need-upgrade".to_owned(), 409, detail);
        Err(problem.titled("The group's contract is too old"))
    }

    async fn has(&self, feature: Feature) -> Result<bool, Problem> {
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("{feature:?} {}", self.group);
        let answer = async {
            let view = contract.group().await;
            view.map(|view| feature.is_in(&view.contract))
        };
        self.intake.cached(cache_key, answer).await
    }

    async fn takes_payment_format(&self) -> Result<bool, Problem> {
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("payment format {}", self.group);
        let answer = contract.takes_payment_format();
        self.intake.cached(cache_key, answer).await
    }

    /// Returns the title of an act's subject, and the hash of its current version.
    pub(super) async fn subject(
        &self,
        act: &ExecuteMsg,
    ) -> Result<(String, Option<HexBinary>), Problem> {
        let ordered = act.ordered().ok_or_else(not_an_act)?;
        Ok(match ordered.subject {
            Subject::None => (String::new(), None),
            Subject::New(title) => (title.to_owned(), None),
            Subject::Proposal(id) => {
                let view = lookup::proposal(self.intake, &self.roster, self.group, id).await?;
                (view.title, Some(view.content_hash))
            }
            Subject::Above(group, id) => {
                // Only followed groups, so that clients can't make this relayer query arbitrary addresses.
                let roster = lookup::followed(self.intake, group).await?;
                self.check_uplink(group, id).await?;
                if id > roster.newest && lookup::is_proxy(self.intake, group).await? {
                    let opened = lookup::proposal_by_handle(self.intake, group, id).await?;
                    return Ok((opened.title, Some(opened.content_hash)));
                }
                let view = lookup::proposal(self.intake, &roster, group, id).await?;
                (view.title, Some(view.content_hash))
            }
            Subject::Notice(group, id) => self.notice(group, id).await?,
        })
    }

    /// A member must not learn the title or the hash of a proposal in a group that theirs hasn't joined.
    async fn check_uplink(&self, joint: &str, proposal: ProposalId) -> Result<(), Problem> {
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("uplinks {}", self.group);
        let links = self.intake.cached(cache_key, contract.uplinks()).await?;
        let mut links = links.iter();
        if links.any(|link| link.group == joint && link.state == LinkState::Linked) {
            return Ok(());
        }
        let detail = detail!("not-in-joint-group", group = self.group, joint);
        Err(Problem::new(Code::ProposalUnknown, detail).with("proposal", proposal.0))
    }

    async fn notice(
        &self,
        group: &str,
        proposal: ProposalId,
    ) -> Result<(String, Option<HexBinary>), Problem> {
        let unknown = || {
            let detail = detail!("no-notice", proposal, group);
            Problem::new(Code::NoticeUnknown, detail)
        };
        let reviewed = lookup::followed(self.intake, group).await?;
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("reviewed {}", self.group);
        let links = self.intake.cached(cache_key, contract.reviewed()).await?;
        if links.iter().all(|link| link.group != group) {
            return Err(unknown());
        }
        if proposal > reviewed.newest && !lookup::is_proxy(self.intake, group).await? {
            lookup::proposal(self.intake, &reviewed, group, proposal).await?;
        }
        let cache_key = format!("notice {}/{group}/{proposal}", self.group);
        let notice = contract.notice(group, proposal);
        let notice = self.intake.cached(cache_key, notice).await?;
        let notice = notice.ok_or_else(unknown)?;
        Ok((notice.title, Some(notice.content_hash)))
    }

    /// Returns the seat that a wallet acts for in an order, and how many signatures the order needs.
    pub(super) async fn seat_of(
        &self,
        wallet: &str,
        act: &ExecuteMsg,
    ) -> Result<Option<(SeatId, usize)>, Problem> {
        let Some(seat) = act.outside_signer_for() else {
            let seat = self.roster.seat_of(wallet);
            return Ok(seat.and_then(|seat| Some((seat.seat, signatures(seat)?))));
        };
        let Some(view) = self.roster.seat(seat) else {
            return Ok(None);
        };
        let allowed = match act {
            ExecuteMsg::RecoverWithCode { .. } => self
                .keys(seat)
                .await?
                .and_then(|keys| keys.plan.code)
                .into_iter()
                .collect::<Vec<_>>(),
            ExecuteMsg::CompleteRecovery { .. } => {
                let recovery = self.keys(seat).await?.and_then(|keys| keys.recovery);
                recovery
                    .map(|recovery| recovery.wallet)
                    .into_iter()
                    .collect::<Vec<_>>()
            }
            _ => view.offered.clone(),
        };
        let mut allowed = allowed.iter();
        let is_allowed = allowed.any(|one| one.key().eq_ignore_ascii_case(wallet));
        Ok(is_allowed.then_some((seat, 1)))
    }

    /// Queries the node at most once for each seat and block, because strangers can cause this query.
    async fn keys(&self, seat: SeatId) -> Result<Option<KeysView>, Problem> {
        let contract = self.intake.context.contract(self.group);
        let cache_key = format!("keys {}/{seat}", self.group);
        let answer = async {
            match contract.keys_of(seat).await {
                Err(error) if error.is_unknown_query() => Ok(None),
                answer => answer,
            }
        };
        self.intake.cached(cache_key, answer).await
    }

    /// Checks that the order can be submitted in time, and returns the time by which it must be.
    pub(super) async fn check_time(&self, act: &ExecuteMsg, expires: u64) -> Result<u64, Problem> {
        self.check_expiry(expires)?;
        let until = self
            .box_deadline(act)
            .await?
            .unwrap_or(expires)
            .min(expires);
        admission::check_margin(self.intake, until)?;
        Ok(until)
    }

    async fn box_deadline(&self, act: &ExecuteMsg) -> Result<Option<u64>, Problem> {
        let ExecuteMsg::BallotBox { proposal, request } = act else {
            return Ok(None);
        };
        let view = lookup::proposal(self.intake, &self.roster, self.group, *proposal).await?;
        let formalities = lookup::formalities(self.intake, self.group, *proposal).await?;
        let now = self.intake.context.pulse.moment().time;
        let Some(found) = formalities else {
            return Ok(None);
        };
        check_wording_is_final(self.intake, &self.roster, self.group, &view, &found).await?;
        request_deadline(request, &view, &found, now)
    }

    /// Checks that the order hasn't expired, and doesn't outlast the contract's memory of it.
    fn check_expiry(&self, expires: u64) -> Result<(), Problem> {
        let now = self.intake.context.pulse.moment().time;
        if expires <= now {
            let detail = detail!("order-expired", expires_at = expires, now_at = now);
            return Err(Problem::new(Code::OrderExpired, detail)
                .with("expires", expires)
                .with("now", now));
        }
        let latest = now.saturating_add(MAX_PERIOD_SECONDS);
        if expires > latest {
            let detail = detail!(
                "order-expires-too-late",
                latest_at = latest,
                expires_at = expires
            );
            return Err(Problem::new(Code::OrderTooLong, detail).with("latest", latest));
        }
        Ok(())
    }
}

/// Returns how many of a person's wallets must sign, or `None` for a seat held by a group or contract.
fn signatures(seat: &SeatView) -> Option<usize> {
    match &seat.holder {
        Holder::Keys { signatures, .. } => Some(usize::from(*signatures)),
        Holder::Group { .. } | Holder::Contract { .. } => None,
    }
}

fn not_an_act() -> Problem {
    let detail = detail!("order-not-an-act");
    Problem::new(Code::NotAnAct, detail)
}

/// Whether the message is `hand_over`, or proposes `appoint_invited` or `withdraw_objection`.
fn is_about_succession(act: &ExecuteMsg) -> bool {
    match act {
        ExecuteMsg::Propose { proposal }
        | ExecuteMsg::ProposeMotion { proposal, .. }
        | ExecuteMsg::ProposeUpstream { proposal, .. }
        | ExecuteMsg::Amend { spec: proposal, .. }
        | ExecuteMsg::AmendUpstream { spec: proposal, .. } => {
            has_federations_action(&proposal.actions)
        }
        ExecuteMsg::ProposeUnder(under) => has_federations_action(&under.proposal.actions),
        _ => matches!(act, ExecuteMsg::HandOver { .. }),
    }
}

fn has_federations_action(actions: &[Action]) -> bool {
    actions.iter().any(|action| match action {
        Action::ProposeUpstream { proposal, .. } => has_federations_action(&proposal.actions),
        _ => matches!(
            action,
            Action::AppointInvited { .. } | Action::WithdrawObjection { .. }
        ),
    })
}
