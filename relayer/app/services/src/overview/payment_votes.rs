//! An auditor's table: a row for each ballot behind a payment, in the paying group, its member groups at every level, and
//! their oversight groups.
//!
//! The rows come only from the groups in the given model, so a caller passes the model that its reader may see.

use std::collections::BTreeSet;

use folkmoot_api::charter::{LaterStage, Refer};
use folkmoot_api::msg::{BallotView, Cast};
use folkmoot_journal::{Group, Model, Movement, Proposal};
use folkmoot_rules::{HouseWord, ProposalId, ReviewFacts, SeatId, Signal, UpstreamBallot};
use folkmoot_words::{Words, say, spreadsheet_time};

/// A tally counts weights in millionths.
const WEIGHT_UNIT: u128 = 1_000_000;
const COLUMN_COUNT: usize = 21;

/// The votes behind one payment.
pub struct PaymentVotes<'a> {
    model: &'a Model,
    words: &'a Words,
    votes: Vec<Vote>,
    /// The reviews of the payment, each with its result.
    reviews: Vec<String>,
    visited: BTreeSet<(String, ProposalId)>,
    missing: BTreeSet<String>,
}

/// The reason for which a group voted.
#[derive(Clone, Copy, Default)]
enum Stage {
    #[default]
    Decision,
    Review,
    /// Here a Yes is a vote to stop the payment.
    Veto,
}

impl Stage {
    const fn as_str(self) -> &'static str {
        match self {
            Self::Decision => "decision",
            Self::Review => "review",
            Self::Veto => "veto",
        }
    }
}

/// Where a vote took place.
#[derive(Clone, Default)]
struct Place {
    stage: Stage,
    /// The names of the groups, from the paying group downwards.
    path: String,
    group: String,
    proposal: Option<ProposalId>,
}

impl Place {
    fn below(&self, name: &str, group: &str, proposal: Option<ProposalId>) -> Self {
        Self {
            stage: self.stage,
            path: format!("{} > {name}", self.path),
            group: group.to_owned(),
            proposal,
        }
    }
}

/// A ballot, a total, or the reason why there is neither.
#[derive(Default)]
struct Vote {
    place: Place,
    seat: Option<SeatId>,
    member: String,
    wallet: String,
    choice: &'static str,
    weight: String,
    at: Option<u64>,
    transaction: String,
    note: String,
}

impl<'a> PaymentVotes<'a> {
    pub const COLUMNS: [&'static str; COLUMN_COUNT] = [
        "paid_utc",
        "payee",
        "amount",
        "denomination",
        "amount_minor_units",
        "payment_transaction",
        "proposal",
        "why",
        "review",
        "stage",
        "path",
        "group",
        "group_proposal",
        "seat",
        "member",
        "wallet",
        "choice",
        "weight",
        "voted_utc",
        "transaction",
        "note",
    ];

    /// Returns the rows for one of a group's payments. One that needed no vote gets a single row.
    pub fn rows(
        model: &'a Model,
        words: &'a Words,
        group: &Group,
        payment: &Movement,
        payee: &str,
    ) -> Vec<[String; COLUMN_COUNT]> {
        let found = Self::collect(model, words, group, payment);
        let coin = &payment.coin;
        let why = match payment.proposal.and_then(|number| group.proposal(number)) {
            Some(proposal) => words.foreign(&proposal.view.title),
            None => words.foreign(&payment.cause.replace('_', " ")),
        };
        // Exports have a decimal point in every language.
        let amount = words
            .amount(coin.amount, &coin.denom)
            .replace(words.decimal_mark(), ".");
        let review = found.reviews.join("; ");
        let rows = found.votes.into_iter().map(|vote| {
            [
                spreadsheet_time(payment.at),
                payee.to_owned(),
                amount.clone(),
                words.denomination(&coin.denom),
                coin.amount.to_string(),
                text_of(payment.tx),
                text_of(payment.proposal),
                why.clone(),
                review.clone(),
                vote.place.stage.as_str().to_owned(),
                vote.place.path,
                vote.place.group,
                text_of(vote.place.proposal),
                text_of(vote.seat),
                vote.member,
                vote.wallet,
                vote.choice.to_owned(),
                vote.weight,
                vote.at.map(spreadsheet_time).unwrap_or_default(),
                vote.transaction,
                vote.note,
            ]
        });
        rows.collect()
    }

    /// Returns the groups that took part in a payment, but that the model lacks. Adding them can reveal a further level.
    pub fn missing_groups(
        model: &'a Model,
        words: &'a Words,
        group: &Group,
        payment: &Movement,
    ) -> BTreeSet<String> {
        Self::collect(model, words, group, payment).missing
    }

    fn collect(model: &'a Model, words: &'a Words, group: &Group, payment: &Movement) -> Self {
        let mut found = Self {
            model,
            words,
            votes: Vec::new(),
            reviews: Vec::new(),
            visited: BTreeSet::new(),
            missing: BTreeSet::new(),
        };
        let place = Place {
            stage: Stage::Decision,
            path: words.foreign(group.name()),
            group: group.address().to_owned(),
            proposal: payment.proposal,
        };
        match payment.proposal.map(|number| group.proposal(number)) {
            Some(Some(proposal)) => found.add_proposal(&place, group, proposal),
            Some(None) => found.add_note(place, say!(words, "audit-unreadable")),
            None => found.add_note(place, say!(words, "audit-no-vote")),
        }
        found
    }

    fn add_note(&mut self, place: Place, note: String) {
        self.votes.push(Vote {
            place,
            note,
            ..Vote::default()
        });
    }

    fn add_proposal(&mut self, place: &Place, group: &Group, proposal: &Proposal) {
        let key = (group.address().to_owned(), proposal.view.proposal);
        // A copy from another site could lead back to itself.
        if !self.visited.insert(key) {
            return;
        }
        let ballots = group.ballots(proposal);
        let counted: Vec<_> = ballots.iter().filter(|ballot| !ballot.lapsed).collect();
        if proposal.uses_box() || counted.is_empty() {
            self.add_totals(place, proposal);
        } else {
            let former = group.former_voters(proposal);
            for ballot in counted {
                let mut vote = self.vote_of(place, group, proposal, ballot);
                if let Some(since) = former.get(&ballot.seat) {
                    let date = self.words.full_date(since.at);
                    vote.member = say!(
                        self.words,
                        "former-holder",
                        seat = ballot.seat.0,
                        date = date
                    );
                }
                let name = vote.member.clone();
                self.votes.push(vote);
                if let Cast::Upstream { mirror, .. } = ballot.cast {
                    self.add_member_group(place.below(&name, &ballot.by, Some(mirror)), proposal);
                }
            }
        }
        for stage in &proposal.view.stages {
            if let (LaterStage::Refer(refer), Some(_)) = (&stage.stage, stage.begun) {
                let facts = stage.review.unwrap_or_default();
                self.add_review(place, group, proposal, refer, facts);
            }
        }
    }

    fn vote_of(
        &self,
        place: &Place,
        group: &Group,
        proposal: &Proposal,
        ballot: &BallotView,
    ) -> Vote {
        let name_of = |seat| {
            let seat = group.state.seats.get(seat);
            seat.map(|seat| self.words.foreign(&seat.name))
                .unwrap_or_default()
        };
        let mut wallet = ballot.by.clone();
        let mut signer = ballot.seat;
        let (choice, note) = match &ballot.cast {
            Cast::Choice(choice) => (choice.as_str(), String::new()),
            Cast::Upstream {
                ballot: UpstreamBallot::Signal(signal),
                ..
            } => (signal.as_str(), String::new()),
            Cast::Upstream { ballot, .. } => {
                (ballot.signal().as_str(), self.words.upstream_ballot(ballot))
            }
            Cast::Absent {} => (Signal::NotCast.as_str(), String::new()),
            Cast::Carried { choice, delegate } => {
                signer = *delegate;
                wallet = group
                    .ballot(proposal, signer)
                    .map(|own| own.by)
                    .unwrap_or_default();
                let note = say!(self.words, "audit-delegate", name = name_of(signer));
                (choice.as_str(), note)
            }
        };
        let transaction = group.ballot_transaction(proposal.view.proposal, signer);
        Vote {
            place: place.clone(),
            seat: Some(ballot.seat),
            member: name_of(ballot.seat),
            wallet: self.words.foreign(&wallet),
            choice,
            weight: ballot.weight.to_string(),
            at: Some(ballot.at),
            transaction: text_of(transaction.map(|(_, hash)| hash)),
            note,
        }
    }

    /// Stands in for ballots that are secret, or that another site keeps to itself.
    fn add_totals(&mut self, place: &Place, proposal: &Proposal) {
        let words = self.words;
        let weights = proposal.view.tally.weight;
        let totals = [
            ("yes", weights.yes),
            ("no", weights.no),
            ("abstain", weights.abstain),
            ("stand_aside", weights.stand_aside),
            ("block", weights.block),
        ];
        if totals.iter().all(|(_, weight)| *weight == 0) {
            self.add_note(place.clone(), say!(words, "audit-no-ballots"));
        }
        for (choice, weight) in totals.into_iter().filter(|(_, weight)| *weight > 0) {
            let exact = format!("{}.{:06}", weight / WEIGHT_UNIT, weight % WEIGHT_UNIT);
            self.votes.push(Vote {
                place: place.clone(),
                choice,
                weight: exact.trim_end_matches('0').trim_end_matches('.').to_owned(),
                note: if proposal.uses_box() {
                    say!(words, "audit-secret-total")
                } else {
                    say!(words, "audit-total")
                },
                ..Vote::default()
            });
        }
    }

    fn add_member_group(&mut self, place: Place, joint: &Proposal) {
        let Some(group) = self.readable(&place) else {
            return;
        };
        // After a restore, a group on another site can have another vote under the same number.
        let mirror = place.proposal.and_then(|number| group.proposal(number));
        match mirror.filter(|mirror| joint.has_version(&mirror.view.content_hash)) {
            Some(mirror) => self.add_proposal(&place, group, mirror),
            None => self.add_note(place, say!(self.words, "audit-unreadable")),
        }
    }

    /// Returns the group at a place, or else adds a row that says that it can't be read.
    fn readable(&mut self, place: &Place) -> Option<&'a Group> {
        let model = self.model;
        let group = model.group_known_as(&place.group);
        if group.is_none() {
            self.missing.insert(place.group.clone());
            self.add_note(place.clone(), say!(self.words, "audit-unreadable"));
        }
        group
    }

    fn add_review(
        &mut self,
        reviewed: &Place,
        group: &Group,
        proposal: &Proposal,
        refer: &Refer,
        facts: ReviewFacts,
    ) {
        let words = self.words;
        let house = self.model.group_known_as(&refer.house);
        let name = words.foreign(house.map_or(refer.house.as_str(), Group::name));
        let mut place = reviewed.below(&name, &refer.house, None);
        place.stage = Stage::Review;
        let result = match facts.word {
            None => "no_veto",
            Some(HouseWord::Yes { .. }) => "approved",
            Some(HouseWord::No) => "not_approved",
            Some(HouseWord::Silent) => "no_quorum",
            Some(HouseWord::Vetoed) => "vetoed",
            Some(HouseWord::Released { .. }) => "skipped",
        };
        self.reviews.push(format!("{name}: {result}"));
        self.votes.push(Vote {
            place: place.clone(),
            choice: result,
            ..Vote::default()
        });
        let Some(house) = self.readable(&place) else {
            return;
        };
        let number = proposal.view.proposal;
        let approval = house.mirror_of(group.address(), number);
        let approval = approval.map(|vote| (Stage::Review, vote));
        let vetoes = house.vetoes(group.address(), number);
        for (stage, vote) in approval
            .into_iter()
            .chain(vetoes.map(|vote| (Stage::Veto, vote)))
        {
            place.stage = stage;
            place.proposal = Some(vote.view.proposal);
            self.add_proposal(&place, house, vote);
        }
    }
}

fn text_of(value: Option<impl ToString>) -> String {
    value.map(|value| value.to_string()).unwrap_or_default()
}
