//! Describes actions, seat holders, recoveries and ballots.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::funding::NEW_SUBGROUP;
use folkmoot_api::joint_books::{BooksTerms, ShareRequest};
use folkmoot_api::msg::{Cast, PendingChange, Recovery, RecoveryPlan, RecoveryState, SeatSpec};
use folkmoot_api::reserved;
use folkmoot_api::wallet::Holder;
use folkmoot_rules::{BallotOptions, Choice, SeatId, Shares, UpstreamBallot};

use crate::say;
use crate::words::Words;

impl Words {
    /// Describes an action in one sentence. Nested content, such as a charter, a list of seats or a proposal, is left
    /// for the caller to show.
    pub fn action(&self, action: &Action) -> String {
        self.action_with(action, Self::coin, Self::instant)
    }

    /// Like [`Words::action`], with money and dates in the short formats for screens.
    pub fn action_summary(&self, action: &Action) -> String {
        self.action_with(action, Self::rule_amount, Self::full_moment)
    }

    #[rustfmt::skip]
    fn action_with(&self, action: &Action, money: fn(&Self, &Coin) -> String, date: fn(&Self, u64) -> String) -> String {
        let (at, seat) = (|address: &str| self.address(address), |seat: &_| self.member(*seat));
        let coins = self.list(action.coins().iter().map(|coin| money(self, coin)));
        let paid = action.cycle().map_or(coins.clone(), |cycle| say!(self, "from-pool", coins = coins, cycle = cycle));
        let linked = |key: &str, group, time: &_| say!(self, key, group = at(group), time = self.time(*time));
        match action {
            Action::Spend { to, .. } => say!(self, "do-spend", coins = paid, to = at(to)),
            Action::Contribute { group, .. } if group == NEW_SUBGROUP => say!(self, "do-fund-new", coins = paid),
            Action::Contribute { group, .. } => say!(self, "do-contribute", coins = paid, group = at(group)),
            Action::Stake { group, .. } => say!(self, "do-stake", coins = paid, group = at(group)),
            Action::Pledge { group, amount } => say!(self, "do-pledge", coins = money(self, amount), group = at(group)),
            Action::TakeStake { group, amount } => say!(self, "do-take-stake", coins = money(self, amount), group = at(group)),
            Action::OpenCycle { denom, ends_at } => say!(self, "do-open-cycle", denom = self.denomination(denom), until = date(self, *ends_at)),
            Action::AcceptStake(stake) => {
                let key = if stake.pledge.is_zero() { "do-accept-stake" } else { "do-accept-pledged-stake" };
                let pledge = money(self, &Coin::new(stake.pledge, &stake.amount.denom));
                say!(self, key, seat = self.seat(stake.seat), coins = money(self, &stake.amount), pledge = pledge)
            }
            Action::AdmitSeat { seat } => self.admit(seat),
            Action::RemoveSeat { seat: id } => say!(self, "do-remove", seat = seat(id)),
            Action::ChangeSeat { seat: id, revision: _, name, standing, holder, weight } => {
                let changes = [
                    name.as_ref().map(|name| say!(self, "change-name", name = self.foreign(name))),
                    standing.map(|one| if one.is_core() {
                        say!(self, "change-to-voter")
                    } else {
                        say!(self, "change-standing", standing = self.term("standing", one.as_str()))
                    }),
                    holder.as_ref().map(|holder| say!(self, "change-holder", holder = self.holder(holder))),
                    weight.map(|weight| say!(self, "change-weight", weight = weight)),
                ];
                say!(self, "do-change", seat = seat(id), changes = self.list(changes.into_iter().flatten()))
            }
            Action::RecoverSeat { seat: id, wallet } => say!(self, "do-recover", seat = seat(id), wallet = self.foreign(wallet.key())),
            Action::SettleRecovery { seat: id, wallet: Some(to) } => say!(self, "do-uphold-recovery", seat = seat(id), wallet = self.foreign(to.key())),
            Action::SettleRecovery { seat: id, wallet: None } => say!(self, "do-end-recovery", seat = seat(id)),
            Action::Invite(spec) => say!(self, "do-invite", count = spec.count, seat = seat(&spec.inviter)),
            Action::CancelInvitations { batch } => say!(self, "do-cancel-invitations", batch = batch),
            Action::AdoptBylaws(bylaws) => say!(self, "do-adopt-bylaws", bylaws = self.bylaws(bylaws).join(" ")),
            Action::AppointTellers(tellers) => self.tellers(tellers),
            Action::Elect(election) => self.election(election),
            Action::Join { group, lead_time } => linked("do-join", group, lead_time),
            Action::PayShare { group, .. } => say!(self, "do-pay-share", coins = paid, group = at(group)),
            Action::StartBooks(terms) => self.start_books(terms, money),
            Action::RequestShares { shares, .. } if shares.is_empty() => say!(self, "do-withdraw-requests"),
            Action::RequestShares { denom, shares } => say!(self, "do-request-shares", shares = self.requested_shares(denom, shares, money)),
            Action::ConfirmEntry(entry) if entry.reversal => say!(self, "do-confirm-reversal", coins = money(self, &entry.amount)),
            Action::ConfirmEntry(entry) => say!(self, "do-confirm-entry", coins = money(self, &entry.amount)),
            Action::CancelPayment(cancellation) => say!(self, "do-cancel-payment", coins = money(self, &cancellation.amount)),
            Action::CloseVenture {} => say!(self, "do-close-venture"),
            Action::Leave { group } => say!(self, "do-leave", group = at(group)),
            Action::AmendCharter { version, .. } => say!(self, "do-amend-charter", version = version),
            Action::ChangeRules { changes, .. } => say!(self, "do-change-rules", changes = self.rule_changes(changes).join(" ")),
            Action::ChangeBylaws(changes) => say!(self, "do-change-bylaws", changes = self.bylaw_changes(changes).join(" ")),
            Action::Appoint { seat: id, role: None, .. } => say!(self, "do-appoint-representative", seat = seat(id)),
            Action::Appoint { seat: id, role: Some(role), apprentice } => {
                let key = if *apprentice { "do-apprentice" } else { "do-appoint" };
                say!(self, key, seat = seat(id), role = self.foreign(&self.preset_text(role)))
            }
            Action::AppointInvited { role, index, .. } => {
                say!(self, "do-appoint-invited", number = index.saturating_add(1), role = self.foreign(&self.preset_text(role)))
            }
            Action::Release { seat: id, role: None } => say!(self, "do-release-representative", seat = seat(id)),
            Action::Release { seat: id, role: Some(role) } => say!(self, "do-release", seat = seat(id), role = self.foreign(&self.preset_text(role))),
            Action::ProposeUpstream { group, proposal } => {
                say!(self, "do-propose-upstream", title = self.foreign(&proposal.title), group = at(group))
            }
            Action::WithdrawObjection { mirror } => say!(self, "do-withdraw-objection", proposal = mirror),
            Action::WithdrawUpstream { group, proposal } => say!(self, "do-withdraw-upstream", proposal = proposal, group = at(group)),
            Action::AmendMotion { motion, wording } => say!(self, "do-amend-motion", proposal = motion, title = self.foreign(&wording.title)),
            Action::SetMeetingRules(Some(rules)) => say!(self, "do-set-meeting-rules", notice = self.time(rules.notice), voting = self.time(rules.voting)),
            Action::SetMeetingRules(None) => say!(self, "do-end-meeting-rules"),
            Action::Rescind { proposal } => say!(self, "do-rescind", proposal = proposal),
            Action::Upgrade { code_id } => say!(self, "do-upgrade", code = code_id),
            Action::Call { contract, msg, funds } => {
                let key = if funds.is_empty() { "do-call" } else { "do-call-with" };
                say!(self, key, contract = at(contract), coins = paid, message = self.foreign(&String::from_utf8_lossy(msg)))
            }
            Action::AppointHouse { group, response_time } => linked("do-appoint-house", group, response_time),
            Action::DismissHouse { group } => say!(self, "do-dismiss-house", group = at(group)),
            Action::BecomeHouse { group, response_time } => linked("do-become-house", group, response_time),
            Action::EndReview { group } => say!(self, "do-end-review", group = at(group)),
            Action::AnswerConcern { house, proposal, seat, text } => {
                let seat = self.within(house).member(*seat);
                say!(self, "do-answer", seat = seat, house = at(house), proposal = proposal, text = self.aside(text))
            }
            Action::Veto { group, proposal, ground } => {
                say!(self, "do-veto", proposal = proposal, group = at(group), ground = self.term("ground", ground.as_str()))
            }
            Action::AdoptDocument(one) => self.adopt(one, money),
            Action::FoundSubgroup(one) => {
                let key = if one.funds.is_empty() { "do-found" } else { "do-found-with" };
                say!(self, key, name = self.foreign(&one.name), coins = paid)
            }
        }
    }

    fn adopt(&self, document: &DocumentSpec, money: fn(&Self, &Coin) -> String) -> String {
        let DocumentSpec {
            kind, title, uri, ..
        } = document;
        if reserved::is_name(kind, title, uri) {
            return say!(self, "do-rename", name = self.foreign(title));
        }
        if reserved::is_federation(kind) {
            return if uri == reserved::FEDERATION_LINK {
                say!(self, "do-become-federation")
            } else {
                say!(self, "do-end-federation")
            };
        }
        if reserved::is_same_member(kind) {
            return say!(self, "do-keep-account", account = self.foreign(uri));
        }
        if reserved::is_payment_limit(kind) {
            return match reserved::payment_limit(uri) {
                Some(limit) => say!(
                    self,
                    "do-set-payment-limit",
                    amount = money(self, &limit.amount),
                    time = self.time(limit.period)
                ),
                None => say!(self, "do-end-payment-limit"),
            };
        }
        say!(
            self,
            "do-adopt",
            title = self.foreign(title),
            kind = self.document(kind),
            uri = self.foreign(uri),
            hash = document.sha256.to_hex()
        )
    }

    fn start_books(&self, terms: &BooksTerms, money: fn(&Self, &Coin) -> String) -> String {
        let currency = self.denomination(&terms.denom);
        let group = self.address(&terms.account_holder);
        if terms.shares.is_empty() {
            return say!(self, "do-start-books", currency = currency, group = group);
        }
        let shares = self.requested_shares(&terms.denom, &terms.shares, money);
        say!(
            self,
            "do-start-books-with-shares",
            currency = currency,
            group = group,
            shares = shares
        )
    }

    fn requested_shares(
        &self,
        denom: &str,
        shares: &[ShareRequest],
        money: fn(&Self, &Coin) -> String,
    ) -> String {
        self.list(shares.iter().map(|share| {
            let coins = money(self, &Coin::new(share.amount, denom));
            say!(
                self,
                "share-from",
                coins = coins,
                group = self.address(&share.group)
            )
        }))
    }

    /// Warns voters where a seat's money goes if the seat is removed or handed to another person.
    pub fn departure(&self, seat: SeatId, coins: &[Coin], address: Option<&str>) -> String {
        let seat = self.seat(seat);
        let is_in_books = coins.iter().all(is_booked);
        let coins = self.list(coins.iter().map(|coin| self.rule_amount(coin)));
        match address.map(|address| self.foreign(address)) {
            _ if is_in_books => say!(self, "stake-repaid", seat = seat, coins = coins),
            Some(to) => say!(self, "stake-leaves", seat = seat, coins = coins, to = to),
            None => say!(self, "stake-locked", seat = seat, coins = coins),
        }
    }

    /// Describes a change that a wallet of a seat has begun.
    #[rustfmt::skip]
    pub fn pending_change(&self, change: &PendingChange) -> String {
        let at = || self.instant(change.until());
        match change {
            PendingChange::Offer { wallet, .. } => say!(self, "pending-offer", wallet = self.foreign(wallet.key()), at = at()),
            PendingChange::PayOut { address, .. } => say!(self, "pending-pay-out", to = self.foreign(address), at = at()),
            PendingChange::Plan { plan, .. } => say!(self, "pending-plan", plan = self.recovery_plan(plan), at = at()),
            PendingChange::Suspended { initiator } => self.term("recovery-suspended", initiator.as_str()),
        }
    }

    /// Lists a member's own guardians and recovery code.
    pub fn recovery_plan(&self, plan: &RecoveryPlan) -> String {
        let none = || say!(self, "plan-none");
        let guardians = match plan.guardians.as_slice() {
            [] => none(),
            seats => self.list(seats.iter().map(|seat| self.seat(*seat))),
        };
        let code = plan.code.as_ref();
        let code = code.map_or_else(none, |code| self.foreign(code.key()));
        say!(self, "plan-is", guardians = guardians, code = code)
    }

    /// Says who announced a recovery, and what happens next.
    #[rustfmt::skip]
    pub fn recovery(&self, recovery: &Recovery) -> String {
        let (wallet, at) = (self.foreign(recovery.wallet.key()), self.instant(recovery.from));
        let by = self.term("recovery-by", recovery.initiator.as_str());
        match recovery.state {
            RecoveryState::Announced => say!(self, "recovery-announced", by = by, wallet = wallet, at = at),
            RecoveryState::Contested(_) => say!(self, "recovery-contested", by = by, wallet = wallet),
            RecoveryState::Upheld => say!(self, "recovery-upheld", wallet = wallet, at = at),
        }
    }

    fn admit(&self, seat: &SeatSpec) -> String {
        let who = match &seat.holder {
            Holder::Group { address, lead_time } => say!(
                self,
                "admit-group",
                group = self.address(address),
                time = self.time(*lead_time)
            ),
            other => self.holder(other),
        };
        let key = format!("do-admit-{}", seat.standing.as_str());
        self.weighing(
            say!(self, key, name = self.foreign(&seat.name), who = who),
            seat,
        )
    }

    /// Describes a seat in a group that is about to be created.
    pub fn new_seat(&self, seat: &SeatSpec) -> String {
        let key = if seat.standing.is_core() {
            "new-seat"
        } else {
            "new-seat-without-vote"
        };
        self.weighing(
            say!(
                self,
                key,
                name = self.foreign(&seat.name),
                who = self.holder(&seat.holder)
            ),
            seat,
        )
    }

    fn weighing(&self, mut said: String, seat: &SeatSpec) -> String {
        said.extend(
            seat.weight
                .map(|weight| say!(self, "weighing", weight = weight)),
        );
        said
    }

    /// Describes the wallets, group or contract that hold a seat.
    pub fn holder(&self, holder: &Holder) -> String {
        match holder {
            Holder::Keys {
                wallets,
                signatures,
            } => {
                let keys = self.list(wallets.iter().map(|wallet| self.foreign(wallet.key())));
                match wallets.len() {
                    1 => keys,
                    _ => say!(
                        self,
                        "holder-keys",
                        count = u32::from(*signatures),
                        keys = keys
                    ),
                }
            }
            Holder::Group { address, lead_time } => say!(
                self,
                "holder-group",
                group = self.address(address),
                time = self.time(*lead_time)
            ),
            Holder::Contract { address } => {
                say!(self, "holder-contract", contract = self.foreign(address))
            }
        }
    }

    /// Returns the display name of a kind of document.
    pub fn document(&self, kind: &DocumentKind) -> String {
        match kind {
            DocumentKind::Other(name) => say!(self, "document-other", name = self.foreign(name)),
            known => self.term("document", &known.key()),
        }
    }

    /// Says which agreement meets a requirement.
    pub fn answer(
        &self,
        Answer {
            requirement,
            agreement,
        }: &Answer,
    ) -> String {
        say!(
            self,
            "answered-by",
            requirement = self.foreign(requirement),
            agreement = self.foreign(agreement)
        )
    }

    /// Returns the label of a choice, which depends on the kind of ballot.
    pub fn choice(&self, choice: Choice, options: BallotOptions) -> String {
        match (options, choice) {
            (BallotOptions::Circle, Choice::Yes) => say!(self, "choice-consent"),
            (BallotOptions::Circle, Choice::Block) => say!(self, "choice-object"),
            _ => self.term("choice", choice.as_str()),
        }
    }

    /// Describes a seat's vote, including how it was cast.
    pub fn cast(&self, cast: &Cast, options: BallotOptions) -> String {
        match cast {
            Cast::Choice(choice) => self.choice(*choice, options),
            Cast::Upstream {
                ballot,
                mirror,
                by_group_account,
            } => {
                let key = if *by_group_account {
                    "cast-upstream-signed"
                } else {
                    "cast-upstream"
                };
                say!(
                    self,
                    key,
                    ballot = self.upstream_ballot(ballot),
                    mirror = mirror
                )
            }
            Cast::Absent {} => say!(self, "cast-absent"),
            Cast::Carried { choice, delegate } => say!(
                self,
                "cast-carried",
                choice = self.choice(*choice, options),
                seat = self.seat(*delegate)
            ),
        }
    }

    /// Selects the verb of a sentence about a ballot, such as "You abstained".
    pub const fn cast_kind(cast: &Cast, options: BallotOptions) -> &'static str {
        match (options, cast) {
            (BallotOptions::Circle, Cast::Choice(Choice::Yes)) => "consent",
            (BallotOptions::Circle, Cast::Choice(Choice::Block)) => "object",
            (_, Cast::Choice(choice)) => choice.as_str(),
            _ => "delegated",
        }
    }

    /// Describes a group's vote in a joint group. A split vote also names the group's decision if the shares don't show
    /// it.
    pub fn upstream_ballot(&self, ballot: &UpstreamBallot) -> String {
        let split = |shares: &Shares| {
            let of = |part| self.percentage(part, shares.of);
            say!(
                self,
                "split",
                yes = of(shares.yes),
                no = of(shares.no),
                abstain = of(shares.abstain),
                silent = of(shares.not_cast)
            )
        };
        match ballot {
            UpstreamBallot::Signal(signal) => self.term("choice", signal.as_str()),
            UpstreamBallot::Split(shares) => split(shares),
            UpstreamBallot::SplitAs { word, shares } => say!(
                self,
                "split-as",
                split = split(shares),
                word = self.term("choice", word.as_str())
            ),
        }
    }
}
