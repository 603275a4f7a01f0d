//! A worker co-op with 32 members on its list, of whom 17 have signed in. Its quorum on the site is 9, and membership and
//! rules take 66%. Member 1 is its treasurer and secretary, and member 3 its chair. Members 15 to 17 are its board, which
//! can pay $100.

use std::ops::RangeInclusive;

use folkmoot_api::action::Action;
use folkmoot_api::charter::{Role, Round};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, ProposeUnder, Text};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_journal::{Group, Proposal};
use folkmoot_presets::officers;
use folkmoot_rules::{Choice, ProposalId, Rule, SeatId, Seconds, Status};
use folkmoot_services::meetings::room::routes::RoomRecord;
use folkmoot_services::meetings::room::{self, Question, Step};
use folkmoot_services::notices::{self, Notice, Reader, Texts};
use folkmoot_services::register::members::MemberList;
use folkmoot_services::rules::{self, Edit};
use folkmoot_services::{Context, Error, books, invitations, meetings};
use harness::club::NewClub;
use harness::keys::Passkey;
use harness::setup::Setup;
use harness::site::{DefaultSite, input};
use serde_json::{Value, json};

pub const DAY: u64 = 86_400;
pub const OLD_BOARD: [u32; 3] = [15, 16, 17];
pub const WINNERS: [u32; 3] = [4, 5, 6];

pub struct Hall {
    pub site: DefaultSite,
    pub club: String,
}

pub fn name(member: u32) -> String {
    format!("Worker{member}")
}

pub fn spec(title: &str, actions: Vec<Action>) -> ProposalSpec {
    ProposalSpec {
        title: title.to_owned(),
        text: Text::None,
        actions,
        parties: Vec::new(),
    }
}

pub fn appoint(role: &str, members: &[u32]) -> ProposalSpec {
    let action = |member: &u32| Action::Appoint {
        seat: SeatId(*member),
        role: Some(role.to_owned()),
        apprentice: false,
    };
    spec("Election", members.iter().map(action).collect())
}

pub fn board_of(places: u32) -> Edit {
    Edit::Role {
        role: Role {
            places,
            ..officers::office("board")
        },
        holdover: true,
    }
}

pub fn board_powers(topics: Vec<Topic>) -> Edit {
    let round = Round::new(Rule::majority(), Seconds::days(30));
    Edit::SpecialRule(SpecialRule::for_office("powers", "board", topics, round))
}

struct Titles;

impl Texts for Titles {
    fn title(&self, _: &Group, proposal: &Proposal) -> String {
        proposal.view.title.clone()
    }
}

impl Hall {
    /// The board has just taken office.
    pub async fn new() -> Self {
        static SETUP: Setup = Setup::new();
        let (site, [club]) = SETUP
            .copy(async || {
                let hall = Box::pin(Self::found(DefaultSite::empty().await)).await;
                (hall.site, [hall.club])
            })
            .await;
        Self { site, club }
    }

    /// The group elects in the room, and its board's term has run for 22 days.
    pub async fn with_option() -> Self {
        static SETUP: Setup = Setup::new();
        let (site, [club]) = SETUP
            .copy(async || {
                let hall = Self::new().await;
                hall.change_rules(&[Edit::ElectInRoom(true)]).await;
                (hall.site, [hall.club])
            })
            .await;
        Self { site, club }
    }

    /// Like [`Self::with_option`], and three voters can replace officers in the last fifth of their terms.
    pub async fn with_handover() -> Self {
        static SETUP: Setup = Setup::new();
        let (site, [club]) = SETUP
            .copy(async || {
                let hall = Self::new().await;
                let edits = [Edit::ElectInRoom(true), Edit::Handover(true)];
                hall.change_rules(&edits).await;
                (hall.site, [hall.club])
            })
            .await;
        Self { site, club }
    }

    /// The group elects in the room, and its board's term is over.
    pub async fn overdue() -> Self {
        let hall = Self::with_option().await;
        hall.wait_days(350).await;
        hall
    }

    pub async fn found(site: DefaultSite) -> Self {
        let names: Vec<_> = (1..=32).map(name).collect();
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        let answers = NewClub::new("Workshop", &names).with(&[("preset", "worker-cooperative")]);
        let club = site.found(&answers, 17).await;
        let hall = Self { site, club };
        hall.wait_days(15).await;
        hall.site.fund(&hall.club, &[names[0], names[2]]).await;
        let pay = Topic::pay(&hall.denom().await, 10_000, 50_000, Seconds::days(365));
        hall.change_rules(&[board_of(3), board_powers(vec![pay, Topic::Vacancies])])
            .await;
        hall.pass(appoint("board", &OLD_BOARD)).await;
        hall
    }

    pub async fn act<T>(&self, member: u32, work: impl AsyncFnOnce(Context<'_>, &Group) -> T) -> T {
        let visit = self.site.visit(&name(member)).await;
        let (cx, group) = visit.in_group(&self.club);
        Box::pin(work(cx, group)).await
    }

    /// A short wait passes in steps, so that the relayer can carry out each stage of a decision.
    pub async fn wait_days(&self, days: u64) {
        let mut left = days;
        while left > 0 {
            let step = if days > 30 { left } else { left.min(8) };
            self.site.wait(step * DAY).await;
            left -= step;
        }
    }

    pub async fn now(&self) -> u64 {
        self.act(1, async |cx, _| cx.now()).await
    }

    pub async fn denom(&self) -> String {
        self.act(1, async |cx, group| books::denom(cx, group).unwrap())
            .await
    }

    /// Returns a member's number on the list.
    pub async fn number(&self, member: u32) -> SeatId {
        self.act(1, async |cx, group| {
            let list = MemberList::of(cx, group);
            let entry = list.members().find(|entry| entry.name == name(member));
            entry.unwrap().number
        })
        .await
    }

    pub async fn holders(&self, role: &str) -> Vec<u32> {
        let mut seats = self
            .act(1, async |cx, group| group.holders_of(role, cx.now()))
            .await;
        seats.sort();
        seats.iter().map(|seat| seat.0).collect()
    }

    pub async fn latest(&self) -> ProposalId {
        self.act(1, async |_, group| {
            ProposalId(group.state.about.group.proposals)
        })
        .await
    }

    pub async fn status(&self, id: ProposalId) -> Status {
        self.act(1, async |_, group| group.proposal(id).unwrap().view.status)
            .await
    }

    pub async fn propose(&self, proposal: ProposalSpec) -> ProposalId {
        self.site
            .sign(&name(2), &self.club, ExecuteMsg::Propose { proposal })
            .await;
        self.site.wait(1).await;
        self.latest().await
    }

    pub async fn ask_board(&self, proposal: ProposalSpec) -> ProposalId {
        self.site
            .sign(&name(2), &self.club, ProposeUnder::new(proposal, "powers"))
            .await;
        self.site.wait(1).await;
        self.latest().await
    }

    /// Waits for any notice period, and stops once the vote has ended.
    pub async fn vote(&self, id: ProposalId, members: RangeInclusive<u32>, choice: Choice) {
        let opens_at = self
            .act(1, async |_, group| {
                Some(group.proposal(id)?.formalities()?.opens_at)
            })
            .await;
        let notice = opens_at
            .unwrap_or_default()
            .saturating_sub(self.now().await);
        self.site.wait(notice + 1).await;
        for member in members {
            if self.status(id).await == Status::Open {
                self.site
                    .vote(&name(member), &self.club, id, choice)
                    .await
                    .unwrap();
            }
        }
        self.site.wait(1).await;
    }

    pub async fn pass(&self, proposal: ProposalSpec) {
        let id = self.propose(proposal).await;
        self.vote(id, 1..=12, Choice::Yes).await;
        if self.status(id).await != Status::Executed {
            self.wait_days(15).await;
        }
        assert_eq!(self.status(id).await, Status::Executed);
    }

    pub async fn rule_change(&self, edits: &[Edit]) -> Result<ProposalSpec, Error> {
        let edits = input(json!({ "edits": edits }));
        self.act(2, async |cx, group| {
            Ok(rules::propose(cx, group, edits)?.proposal)
        })
        .await
    }

    pub async fn change_rules(&self, edits: &[Edit]) {
        self.pass(self.rule_change(edits).await.unwrap()).await;
    }

    /// Member 2 requests it.
    pub async fn payment(&self, title: &str, dollars: u64) -> ProposalSpec {
        let payee = json!({ "supplier": { "name": "Lakeside" } });
        let request =
            input(json!({ "payee": payee, "amount": dollars * 100, "description": title }));
        self.act(2, async |cx, group| {
            books::payment_proposal(cx, group, request).await.unwrap()
        })
        .await
    }

    /// Returns the notices whose keys contain a text.
    pub async fn notices(&self, member: u32, key: &str) -> Vec<Notice> {
        let mut all = self
            .act(member, async |cx, _| {
                let reader = Reader {
                    cx,
                    wallet: cx.wallet().unwrap(),
                    texts: &Titles,
                    mentions: |_, _| false,
                };
                notices::all(reader).await.unwrap()
            })
            .await;
        all.retain(|notice| notice.key.contains(key));
        all
    }

    /// Calls a meeting in the room, and waits for its start.
    pub async fn meet(&self) -> Sitting<'_> {
        let new = json!({ "title": "Assembly", "at": self.now().await + 60, "in_room": true });
        let id = self
            .act(1, async |cx, group| {
                meetings::call(cx, group, input(new)).await.unwrap()
            })
            .await;
        self.site.wait(60).await;
        Sitting { hall: self, id }
    }

    /// Holds a meeting that agrees to these proposals, and signs its minutes.
    pub async fn agree_to(&self, proposals: impl IntoIterator<Item = ProposalSpec>) -> Sitting<'_> {
        let sitting = self.meet().await;
        for proposal in proposals {
            let key = sitting.add(proposal.into()).await;
            sitting
                .enter(&key, json!({ "method": "agreed" }))
                .await
                .unwrap();
        }
        sitting.sign().await;
        sitting
    }

    /// Holds a meeting that elects these members to the board, and signs its minutes.
    pub async fn elect(&self, winners: &[u32]) -> Sitting<'_> {
        let sitting = self.meet().await;
        let key = sitting.add_election(winners.len(), winners).await;
        sitting
            .enter(&key, json!({ "method": "agreed" }))
            .await
            .unwrap();
        sitting.sign().await;
        sitting
    }
}

pub struct Sitting<'a> {
    pub hall: &'a Hall,
    pub id: i64,
}

impl Sitting<'_> {
    pub async fn show(&self) -> RoomRecord {
        self.hall
            .act(2, async |cx, group| {
                room::show(cx, group, self.id).await.unwrap()
            })
            .await
    }

    /// Returns the new item's key.
    pub async fn add(&self, question: Question) -> String {
        self.hall
            .act(2, async |cx, group| {
                room::add_question(cx, group, self.id, question)
                    .await
                    .unwrap()
            })
            .await;
        self.show().await.questions.pop().unwrap().decision.item.key
    }

    pub async fn add_election(&self, places: usize, candidates: &[u32]) -> String {
        self.add_election_to("board", places, candidates).await
    }

    pub async fn add_election_to(&self, role: &str, places: usize, candidates: &[u32]) -> String {
        let matter = json!({ "election": { "role": role, "places": places } });
        let title = format!("Election: {role}");
        let key = self
            .add(input(json!({ "title": title, "matter": matter })))
            .await;
        for candidate in candidates {
            let nomination =
                input(json!({ "key": key, "member": self.hall.number(*candidate).await }));
            self.hall
                .act(2, async |cx, group| {
                    invitations::nominate(cx, group, self.id, nomination)
                        .await
                        .unwrap()
                })
                .await;
        }
        key
    }

    pub async fn attend(&self, members: RangeInclusive<u32>) {
        let mut present = Vec::new();
        for member in members {
            present.push(self.hall.number(member).await);
        }
        let change = input(json!({ "present": present }));
        self.hall
            .act(1, async |cx, group| {
                meetings::take_attendance(cx, group, self.id, change)
                    .await
                    .unwrap()
            })
            .await;
    }

    pub async fn record(&self, member: u32, change: Value) -> Result<(), Error> {
        self.hall
            .act(member, async |cx, group| {
                room::record(cx, group, self.id, input(change)).await
            })
            .await
    }

    pub async fn enter(&self, key: &str, result: Value) -> Result<(), Error> {
        self.record(1, json!({ "items": [{ "key": key, "result": result }] }))
            .await
    }

    /// Members 7 and 8 are to sign, although they hold no office.
    pub async fn draw_up(&self, text: &str) {
        let minutes = input(json!({ "chair": { "seat": 7 }, "secretary": { "seat": 8 } }));
        self.hall
            .act(1, async |cx, group| {
                meetings::draw_up_minutes(cx, group, self.id, minutes, |_| text.to_owned())
                    .await
                    .unwrap();
            })
            .await;
    }

    pub async fn sign_as(&self, member: u32) -> Result<(), Error> {
        self.hall
            .act(member, async |cx, group| {
                let (meeting, record) = meetings::MeetingRecord::read(cx, group, self.id).await?;
                let message = meetings::to_sign(cx, group, &meeting, &record)?.message;
                let signature =
                    Passkey::of(&name(member)).assertion(&message, "https://clubs.example.org");
                meetings::sign(cx, group, self.id, &[signature]).await
            })
            .await
    }

    pub async fn sign(&self) {
        self.draw_up("Minutes").await;
        self.sign_as(7).await.unwrap();
        self.sign_as(8).await.unwrap();
    }

    /// `item` counts from 0.
    pub async fn steps(&self, item: usize) -> Vec<Step> {
        self.show().await.questions.remove(item).steps
    }

    pub async fn prepared(&self, item: usize) -> ProposalSpec {
        let steps = self.steps(item).await;
        let ready = steps.iter().find_map(|step| match step {
            Step::Ready(spec) => Some(spec.clone()),
            _ => None,
        });
        ready.unwrap_or_else(|| panic!("nothing is prepared: {steps:?}"))
    }

    /// Opens an item's prepared proposal, and has so many members vote for it.
    pub async fn confirm(&self, item: usize, voters: u32) -> ProposalId {
        let id = self.hall.propose(self.prepared(item).await).await;
        self.hall.vote(id, 1..=voters, Choice::Yes).await;
        id
    }
}
