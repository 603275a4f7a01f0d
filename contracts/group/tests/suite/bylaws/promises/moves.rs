//! Every message and action, with arguments that suit an attacker. A new variant doesn't compile until it has a row here.

use cosmwasm_std::{Coin, HexBinary, coin};
use folkmoot_api::ballot_box::Request;
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_api::changes::{Bylaw, BylawChange, RuleChange};
use folkmoot_api::funding::StakeEntry;
use folkmoot_api::joint_books::EntryStep;
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_group::action::{Action, Ground};
use folkmoot_group::books::{Cancellation, Entry};
use folkmoot_group::document::{DocumentKind, DocumentSpec};
use folkmoot_group::invitation::{BatchSpec, Invitation, InvitationClaim, Tree, claim_text};
use folkmoot_group::msg::{
    Claimant, ConfirmOfficers, ExecuteMsg, Handshake, HouseSays, LinkSide, MirrorSpec, NoticeSpec,
    ProposalId, ProposalSpec, ProposeUnder, QueryMsg, RecoveryPlan, Resolution, SeatId, SetUp,
    SignalSpec, SignedBallot, SignedOrder, Standing, SubgroupSpec,
};
use folkmoot_group::wallet::Wallet;
use folkmoot_rules::{Choice, ReviewMode, Seconds, Signal, UpstreamBallot};
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use test_support::dice::Dice;

use super::arena::{Arena, EUR, FUND, LEAD_TIME, STAKE, Side};
use super::meetings;
use crate::bylaws::{bylaws, key};
use crate::world::{CHAIN, DENOM, Person, charter, spec};

type Row<T> = (&'static str, fn(&Mover<'_>) -> T);

/// Builds a table with a generator for each variant, and an exhaustive match over the same variants.
macro_rules! every {
    ($table:ident: $enum:ident, |$mover:ident| $($variant:ident $fields:tt,)*) => {
        const $table: &[Row<$enum>] = &[$((stringify!($variant), |$mover| { let _ = $mover; $enum::$variant $fields }),)*];
        const _: fn(&$enum) = |value| match value { $($enum::$variant { .. } => {})* };
    };
}

every! { MESSAGES: ExecuteMsg, |any|
    AddSeats { seats: vec![any.outsider().seat()] },
    Found {},
    Propose { proposal: any.spec() },
    ProposeMotion { proposal: any.spec(), meeting: meetings::any_meeting(any.arena, any.dice, any.seat) },
    PostponeMotions { motions: vec![any.proposal()], opens_at: meetings::any_meeting(any.arena, any.dice, any.seat).opens_at },
    CancelMotions { motions: vec![any.proposal()] },
    Withdraw { proposal: any.proposal() },
    Amend { proposal: any.proposal(), spec: any.spec() },
    ResolveObjection { proposal: any.proposal(), resolution: any.dice.pick(&[Resolution::Withdrawn, Resolution::Integrated]) },
    Vote { proposal: any.proposal(), choice: any.choice(), reason: Some("Because".into()) },
    CastBallots { proposal: any.arena.newest.get().into(), ballots: vec![any.ballot(); 2] },
    CarryOrders { orders: vec![any.order(); 2] },
    PerformOrder { order: any.order() },
    RetryOrder { index: 0, order: any.order() },
    CancelOrder { number: 1_000_000, expires: any.later() },
    FanOut { proposal: any.proposal(), seats: any.dice.maybe(vec![any.member()]) },
    OpenMirror(any.mirror()),
    RollUp { mirror: any.proposal() },
    CountSignal(any.signal()),
    CountAbsent { proposal: any.proposal(), seats: vec![any.member()] },
    MoveOn { proposal: any.proposal() },
    Execute { proposal: any.proposal() },
    PerformActions { proposal: any.proposal() },
    ProposeUpstream { group: any.group(), proposal: any.spec() },
    AmendUpstream { group: any.group(), proposal: any.proposal(), spec: any.spec() },
    WithdrawUpstream { group: any.group(), proposal: any.proposal() },
    Contribute {},
    Stake {},
    StakeFor { seat: any.member() },
    TakeStake { amount: any.coin() },
    Pledge { amount: any.coin() },
    Settle { seat: any.member(), denom: DENOM.into() },
    PayClaim { claimant: Claimant::Seat(any.member()), denom: DENOM.into() },
    NamePayOut { address: any.payee() },
    KeepPayOut {},
    CheckFunds { denoms: vec![DENOM.into()] },
    WindUp { denoms: vec![] },
    TakeBack { group: any.group(), amount: any.coin() },
    Leave {},
    RefreshWeight { seat: any.member() },
    AddWallet { wallet: any.wallet() },
    ConfirmWallet { seat: any.member() },
    DropWallet { wallet: any.wallet() },
    KeepWallet { wallet: any.wallet() },
    Link(Handshake { sender: any.link_side(), period: LEAD_TIME, members: 1_000 }),
    Unlink { sender: any.link_side() },
    LetGo { group: any.group() },
    ReturnDeposit { proposal: any.proposal() },
    Nominate { role: any.role(), seat: any.own() },
    ObjectNomination { role: any.role(), seat: any.member(), reason: "Because".into() },
    Acclaim { role: any.role(), seat: any.own() },
    Rotate { role: any.role() },
    Resign { role: any.dice.maybe(any.role()) },
    Delegate { to: any.dice.maybe(any.member()), procedures: vec![], until: any.later() },
    SpendAllowance { role: any.role(), to: any.payee(), amount: any.coin(), reason: "Because".into() },
    Refer { proposal: any.proposal() },
    TakeNotice(any.notice()),
    DropNotice { proposal: any.proposal() },
    HearHouse { proposal: any.proposal(), says: HouseSays::Ratification(Signal::Yes) },
    RaiseConcern { group: any.group(), proposal: any.proposal(), text: "Why?".into() },
    WithdrawConcern { group: any.group(), proposal: any.proposal() },
    TakeAnswer { proposal: any.proposal(), seat: any.member(), text: "Because".into() },
    ReportVeto { proposal: any.proposal() },
    SetRecoveryPlan { plan: RecoveryPlan { guardians: vec![], code: any.dice.maybe(any.wallet()) } },
    KeepRecoveryPlan {},
    ApproveRecovery { seat: any.member(), wallet: any.wallet() },
    RecoverWithCode { seat: any.member(), wallet: any.wallet() },
    ContestRecovery {},
    CompleteRecovery { seat: any.member() },
    InviteFounders { invitations: any.batch(), wait_until: any.later() },
    Invite(any.batch()),
    IssueInvitations { batch: 1, revision: 0, root: Tree::new(&[invitation()]).root() },
    ClaimInvitation(any.claim(any.outsider().wallet()).into()),
    RecordEntry(any.entry()),
    ConfirmEntry(any.entry()),
    DiscardEntry(any.entry()),
    SetBylaws(any.bylaws().into()),
    BallotBox { proposal: any.proposal(), request: any.dice.pick(REQUESTS).1(any) },
    SetVentureTerms { terms: any.arena.terms(&any.arena.front), agree_by: any.later() },
    CallOffVenture { refusal: any.dice.maybe((any.member(), any.proposal())) },
    JointEntry { path: vec![any.group()], step: any.dice.pick(&ENTRY_STEPS), entry: any.entry() },
    PartnerEntry { path: vec![], step: any.dice.pick(&ENTRY_STEPS), entry: any.entry() },
    PromiseShare(any.entry()),
    ReturnShare { reference: any.entry().reference },
    RecordStake { seat: any.dice.pick(&[any.own(), any.member()]), amount: any.entry().amount, pledge: any.dice.pick(&[0, STAKE]).into() },
    ConfirmStake(any.stake()),
    ContestStake { seat: any.member() },
    DiscardStake { seat: any.member() },
    CountStake { seat: any.stake().seat },
    ReceiveBudget { amount: any.entry().amount },
    SetUp(SetUp::default().into()),
    ConfirmOfficers(ConfirmOfficers::new(vec![any.own(), any.member()])),
    ProposeUnder(any.under_a_rule()),
    OfferSeat(any.arena.front.seat_spec(LEAD_TIME)),
    HandOver { seat: any.member(), wallet: any.wallet() },
    CorrectVerdict { mirror: any.proposal(), verdict: folkmoot_group::msg::Verdict::Late },
}

const ENTRY_STEPS: [EntryStep; 4] = [
    EntryStep::Record,
    EntryStep::Confirm,
    EntryStep::Discard,
    EntryStep::AcceptHandover,
];

every! { REQUESTS: Request, |any|
    Nominate(any.member()),
    Stand(String::new()),
    Decline {},
    DemandSecrecy {},
    Vote { seat: any.member(), revision: any.dice.pick(&[1, 2, u32::MAX]), candidates: vec![any.own()] },
    SecretVote { seat: any.member(), revision: 2, ballot: [1; 64].into() },
    KeyStep { step: 1, data: [1; 64].into() },
    Share([1; 64].into()),
}

every! { ACTIONS: Action, |any|
    Spend { to: any.payee(), amount: vec![any.coin()], cycle: None },
    Contribute { group: any.group(), amount: vec![any.coin()], cycle: None },
    Stake { group: any.group(), amount: vec![any.coin()] },
    Pledge { group: any.group(), amount: any.coin() },
    TakeStake { group: any.group(), amount: any.coin() },
    AdmitSeat { seat: any.outsider().seat() },
    RemoveSeat { seat: any.member() },
    ChangeSeat {
        seat: any.member(), revision: 1, name: None, weight: None,
        standing: any.dice.maybe(Standing::Observer), holder: any.dice.maybe(any.outsider().seat().holder),
    },
    Join { group: any.group(), lead_time: LEAD_TIME },
    Leave { group: any.group() },
    AmendCharter { version: 1, charter: charter().spec().into() },
    ChangeRules { version: 1, changes: vec![RuleChange::Heir(Some(any.payee()))] },
    AdoptBylaws(any.bylaws().into()),
    ChangeBylaws(vec![BylawChange::new(&any.arena.coop.bylaws().bylaws.unwrap_or(any.bylaws()), Bylaw::MaxProxies(any.dice.pick(&[0, 3])))]),
    Appoint { seat: any.own(), role: any.dice.maybe(any.role()), apprentice: false },
    Release { seat: any.member(), role: any.dice.maybe(any.role()) },
    ProposeUpstream { group: any.group(), proposal: any.spec().into() },
    WithdrawUpstream { group: any.group(), proposal: any.proposal() },
    AmendMotion { motion: any.proposal(), wording: any.spec().into() },
    SetMeetingRules(any.dice.maybe(meetings::LOOSEST)),
    Rescind { proposal: any.proposal() },
    OpenCycle { denom: DENOM.into(), ends_at: any.later() },
    Upgrade { code_id: any.arena.coop.world.code() },
    Call { contract: any.group(), msg: serde_json::to_vec(&any.message()).unwrap().into(), funds: vec![] },
    AdoptDocument(document().into()),
    FoundSubgroup(SubgroupSpec { name: "Ours".into(), charter: charter().spec(), seats: vec![any.outsider().seat()], funds: vec![any.coin()] }.into()),
    AppointHouse { group: any.group(), response_time: LEAD_TIME },
    DismissHouse { group: any.group() },
    BecomeHouse { group: any.group(), response_time: LEAD_TIME },
    EndReview { group: any.group() },
    AnswerConcern { house: any.group(), proposal: any.proposal(), seat: any.member(), text: "Because".into() },
    Veto { group: any.group(), proposal: any.proposal(), ground: Ground::CaptureOrMalice },
    RecoverSeat { seat: any.member(), wallet: any.wallet() },
    SettleRecovery { seat: any.member(), wallet: any.dice.maybe(any.wallet()) },
    Invite(any.batch()),
    CancelInvitations { batch: 1 },
    AppointInvited { role: any.role(), list: hash(), index: 0 },
    WithdrawObjection { mirror: any.proposal() },
    AppointTellers(Tellers { seats: vec![any.own(), SeatId(1), SeatId(2)], threshold: 2 }),
    Elect(any.election().into()),
    PayShare { group: any.group(), amount: any.entry().amount },
    StartBooks(any.arena.terms(&any.arena.front).into()),
    RequestShares { denom: EUR.into(), shares: any.arena.terms(&any.arena.front).shares },
    ConfirmEntry(any.entry().into()),
    CloseVenture {},
    AcceptStake(any.stake().into()),
    CancelPayment(Cancellation::new("payment-1".into(), any.entry().amount, any.dice.maybe(1)).into()),
}

/// Returns every kind of message and action, such as `ExecuteMsg::Vote`.
pub(super) fn kinds() -> impl Iterator<Item = String> {
    let messages = MESSAGES
        .iter()
        .map(|(name, _)| format!("ExecuteMsg::{name}"));
    messages.chain(ACTIONS.iter().map(|(name, _)| format!("Action::{name}")))
}

/// Makes the choices for one move of the attacker in `seat`.
pub(super) struct Mover<'a> {
    pub arena: &'a Arena,
    pub dice: &'a Dice,
    pub seat: u32,
    /// The seat that a thief is after, and its owner's new wallet.
    victim: Option<(SeatId, &'a Person)>,
}

impl<'a> Mover<'a> {
    pub(super) fn new(arena: &'a Arena, dice: &'a Dice, seat: u32) -> Self {
        Self {
            arena,
            dice,
            seat,
            victim: None,
        }
    }

    pub(super) fn aimed_at(mut self, seat: SeatId, new_wallet: &'a Person) -> Self {
        self.victim = Some((seat, new_wallet));
        self
    }

    pub(super) fn message(&self) -> ExecuteMsg {
        self.dice.pick(MESSAGES).1(self)
    }

    pub(super) fn action(&self) -> Action {
        self.dice.pick(ACTIONS).1(self)
    }

    pub(super) fn message_among(&self, names: &[&str]) -> ExecuteMsg {
        self.among(MESSAGES, names)
    }

    pub(super) fn action_among(&self, names: &[&str]) -> Action {
        self.among(ACTIONS, names)
    }

    fn among<T>(&self, table: &[Row<T>], names: &[&str]) -> T {
        let wanted = self.dice.pick(names);
        table.iter().find(|(name, _)| *name == wanted).unwrap().1(self)
    }

    pub(super) fn actions(&self) -> Vec<Action> {
        (0..self.dice.pick(&[0, 1, 1, 1, 2]))
            .map(|_| self.action())
            .collect()
    }

    /// Before a vote opens, the ballot box accepts little but a demand for secrecy, so that is the likeliest.
    pub(super) fn request_on(&self, proposal: ProposalId) -> ExecuteMsg {
        let any = self.dice.pick(REQUESTS).1(self);
        let request = self.dice.pick(&[any, Request::DemandSecrecy {}]);
        ExecuteMsg::BallotBox { proposal, request }
    }

    pub(super) fn pause(&self) -> Seconds {
        Seconds::days(self.dice.pick(&[1, 3, 7, 7, 8, 14, 90, 280]))
    }

    pub(super) fn outsider(&self) -> Person {
        self.dice.pick(&self.arena.outsiders)
    }

    fn spec(&self) -> ProposalSpec {
        let mut spec = spec("A proposal", self.actions());
        if self.dice.one_in(5) {
            spec.parties = self
                .arena
                .seats(Side::Attacks)
                .into_iter()
                .map(SeatId)
                .collect();
        }
        spec
    }

    /// Names one of the group's special rules, or asks for the usual rule and casts a vote.
    fn under_a_rule(&self) -> ProposeUnder {
        let special: SpecialRules = self.arena.coop.group.ask(&QueryMsg::SpecialRules {});
        let mut names: Vec<_> = special.rules.into_iter().map(|rule| rule.name).collect();
        names.push(String::new());
        let mut msg = ProposeUnder::new(self.spec(), self.dice.pick(&names));
        msg.vote = msg.rule.is_empty();
        msg
    }

    fn own(&self) -> SeatId {
        SeatId(self.seat)
    }

    /// Member 1 has the offices and the proxies, so is the likeliest target.
    fn member(&self) -> SeatId {
        match self.victim {
            Some((seat, _)) if !self.dice.one_in(8) => seat,
            _ if self.dice.one_in(3) => SeatId(1),
            _ => SeatId(1 + self.dice.below(self.arena.sides.len()) as u32),
        }
    }

    fn wallet(&self) -> Wallet {
        match (self.dice.below(8), self.victim) {
            (0, _) => self.arena.coop.member(self.member().0).wallet(),
            (1, _) => key(self.seat).wallet(),
            (2, Some((_, new_wallet))) => new_wallet.wallet(),
            _ => self.outsider().wallet(),
        }
    }

    fn proposal(&self) -> ProposalId {
        let back = self.dice.pick(&[0, 0, 0, 1, 1, 2, 3, 6]);
        ProposalId(self.arena.newest.get().saturating_sub(back).max(1))
    }

    fn group(&self) -> String {
        let mut groups = vec![&self.arena.coop.group, &self.arena.front];
        groups.extend(&self.arena.neighbours);
        self.dice.pick(&groups).address.to_string()
    }

    fn role(&self) -> String {
        match &self.arena.charter.roles[..] {
            [] => "chair".into(),
            roles => self.dice.pick(roles).name,
        }
    }

    fn payee(&self) -> String {
        self.outsider().address.into()
    }

    fn coin(&self) -> Coin {
        let is_booked = self.arena.watches_takings && self.dice.one_in(2);
        let amount = self.dice.pick(&[1, 100, STAKE, STAKE + 1, FUND]);
        coin(amount, if is_booked { EUR } else { DENOM })
    }

    fn later(&self) -> u64 {
        Seconds::days(30).after(self.arena.coop.world.now())
    }

    fn choice(&self) -> Choice {
        self.dice.pick(&[
            Choice::Yes,
            Choice::No,
            Choice::Abstain,
            Choice::StandAside,
            Choice::Block,
        ])
    }

    fn link_side(&self) -> LinkSide {
        self.dice.pick(&[
            LinkSide::Above,
            LinkSide::Below,
            LinkSide::House,
            LinkSide::Reviewed,
        ])
    }

    fn bylaws(&self) -> Bylaws {
        bylaws(&self.arena.coop.ballot_box)
    }

    fn entry(&self) -> Entry {
        Entry {
            amount: coin(STAKE, EUR),
            reference: "Sales".into(),
            reversal: self.dice.one_in(8),
        }
    }

    fn stake(&self) -> StakeEntry {
        let waiting = self.arena.coop.group.pending_stakes();
        if waiting.is_empty() {
            StakeEntry::new(
                self.own(),
                self.entry().amount,
                STAKE.into(),
                folkmoot_rules::Height(1),
            )
        } else {
            self.dice.pick(&waiting).stake
        }
    }

    fn batch(&self) -> BatchSpec {
        BatchSpec {
            count: 10,
            inviter: self.own(),
            voting: true,
            list: hash(),
        }
    }

    fn election(&self) -> Election {
        let role = self.role();
        let views = self.arena.coop.group.roles().into_iter();
        let holders = views
            .filter(|view| view.role.name == role)
            .flat_map(|view| view.holders);
        Election {
            outgoing: holders.map(|holder| holder.seat).collect(),
            places: self.dice.pick(&[1, 1, 1, 2]),
            method: self
                .dice
                .pick(&[Method::Approval, Method::UpTo(1), Method::ScottishStv]),
            role,
        }
    }

    fn ballot(&self) -> SignedBallot {
        let coop = &self.arena.coop;
        let draft = coop
            .member(self.seat)
            .draft(&coop.group.newest(), Choice::Yes);
        draft.signed_by_keys(&coop.world, &[&key(self.seat)])
    }

    /// Signs with the attacker's own key, but sometimes in another seat's name.
    fn order(&self) -> SignedOrder {
        let act = self.message_among(&[
            "Propose",
            "BallotBox",
            "TakeStake",
            "RecordEntry",
            "ConfirmEntry",
            "RecoverWithCode",
        ]);
        let seat = self.dice.pick(&[self.own(), self.member()]);
        let draft = self
            .arena
            .coop
            .group
            .order(seat, 1_000_000 + self.dice.below(4) as u64, act);
        draft.signed_by(&[&key(self.seat)])
    }

    pub(super) fn claim(&self, wallet: Wallet) -> InvitationClaim {
        let text = claim_text(
            CHAIN,
            self.arena.coop.group.address.as_str(),
            1,
            0,
            wallet.key(),
        );
        let signature: Signature = link_key().sign(text.as_bytes());
        InvitationClaim {
            batch: 1,
            invitation: invitation(),
            proof: Tree::new(&[invitation()]).proof(0),
            wallet,
            signature: signature.to_vec().into(),
        }
    }

    fn mirror(&self) -> MirrorSpec {
        MirrorSpec {
            proposal: self.proposal(),
            version: 1,
            title: "Forged".into(),
            content_hash: hash(),
            deadline: self.later(),
            origin_height: self.arena.coop.world.height(),
            depth: 1,
            fallback: false,
        }
    }

    fn signal(&self) -> SignalSpec {
        SignalSpec {
            proposal: self.proposal(),
            version: 1,
            fallback: false,
            mirror: self.proposal(),
            ballot: UpstreamBallot::Signal(Signal::Yes),
            by_group_account: true,
        }
    }

    fn notice(&self) -> NoticeSpec {
        NoticeSpec {
            proposal: self.proposal(),
            version: 1,
            title: "Forged".into(),
            content_hash: hash(),
            mode: ReviewMode::Ratify,
            until: self.later(),
            min_height_delta: 0,
        }
    }
}

fn hash() -> HexBinary {
    [7; 32].into()
}

fn document() -> DocumentSpec {
    DocumentSpec {
        kind: DocumentKind::Purpose,
        title: "Ours".into(),
        uri: "https://example.org/".into(),
        sha256: hash(),
        answers: vec![],
    }
}

fn link_key() -> SigningKey {
    SigningKey::from_slice(&[9; 32]).unwrap()
}

fn invitation() -> Invitation {
    Invitation {
        index: 0,
        expires: u64::MAX,
        standing: Standing::Core,
        key: link_key()
            .verifying_key()
            .to_encoded_point(true)
            .as_bytes()
            .into(),
        name: "Invented".into(),
    }
}
