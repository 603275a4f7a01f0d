//! Writes an event as JSON, with typed fields for programs and a `text` for a chat.

use cosmwasm_std::Coin;
use folkmoot_journal::{Group, Model, Notice, Proposal};
use folkmoot_protocol::reference::Reference;
use folkmoot_rules::{ProposalId, Status};
use folkmoot_services::groups::state::Sources;
use folkmoot_services::groups::{reviews, wording};
use folkmoot_services::off_chain::OffChain;
use folkmoot_services::paths;
use folkmoot_services::personal_data::rfc3339;
use folkmoot_words::{Words, say};
use serde::Serialize;

use super::chat_text::chat_text;
use super::events::{Event, Kind, ReviewStep, VoteStep};

#[derive(Serialize)]
struct Payload<'a> {
    r#type: &'static str,
    timestamp: String,
    text: String,
    data: Data<'a>,
}

#[derive(Serialize)]
struct Data<'a> {
    /// The group whose webhook this is.
    group: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    link: Option<String>,
    /// Left out if it would describe a members-only partner.
    #[serde(skip_serializing_if = "Option::is_none")]
    proposal: Option<Subject<'a>>,
}

#[derive(Serialize)]
struct Subject<'a> {
    group: &'a str,
    id: ProposalId,
    title: &'a str,
    status: &'static str,
    amount: Vec<Coin>,
    #[serde(skip_serializing_if = "Option::is_none")]
    deadline: Option<String>,
}

/// Writes the events of one group.
pub(super) struct Writer<'a> {
    pub model: &'a Model,
    pub group: &'a Group,
    pub words: &'a Words,
    pub off_chain: &'a OffChain,
    /// The web app's address, if it is on.
    pub origin: Option<&'a str>,
}

impl<'a> Writer<'a> {
    /// Returns the other groups whose business an event would show.
    pub(super) fn partners(&self, kind: Kind<'a>) -> Vec<&'a str> {
        match kind {
            Kind::Vote(_, vote) => {
                let parent = vote.mirrors().map(|(parent, _)| parent);
                let original = self.model.original(self.group, vote);
                let author = original.map(|(author, _)| author.address());
                parent.into_iter().chain(author).collect()
            }
            Kind::Review(_, notice) => vec![&notice.view.group],
            Kind::Vetoed(team, _) | Kind::WentAhead(team, _) => vec![team.address()],
        }
    }

    /// `is_public` says whether anybody may read all of the event's [partners](Self::partners).
    pub(super) fn json(&self, event: &Event<'a>, is_public: bool) -> serde_json::Result<String> {
        let words = self.words;
        let subject = self.subject(event.kind);
        // A members-only group puts a reference on the chain in place of its title.
        let is_shown = is_public && Reference::parse(subject.title).is_none();
        // The quotation marks keep a name such as `- Choir` from starting a list.
        let name = words.quoted(self.group.name());
        let sentence = if is_shown {
            self.sentence(event.kind, &name, &words.quoted(subject.title))
        } else {
            say!(words, "news-of-private-partner", group = name)
        };
        let path = self.path(event.kind);
        let link = self.origin.map(|origin| format!("{origin}{path}"));
        let mut text = chat_text(&sentence);
        if let Some(link) = &link {
            text = format!("{text}\n{link}");
        }
        serde_json::to_string(&Payload {
            r#type: type_of(event.kind),
            timestamp: rfc3339(event.at),
            text,
            data: Data {
                group: self.group.address(),
                link,
                proposal: is_shown.then_some(subject),
            },
        })
    }

    fn subject(&self, kind: Kind<'a>) -> Subject<'a> {
        match kind {
            Kind::Vote(_, vote) => self.of_proposal(self.group, vote),
            Kind::Review(_, notice) => self.of_notice(notice),
            Kind::Vetoed(team, decision) | Kind::WentAhead(team, decision) => {
                self.of_proposal(team, decision)
            }
        }
    }

    fn of_proposal(&self, group: &'a Group, proposal: &'a Proposal) -> Subject<'a> {
        let content = self.model.content(group, proposal);
        let amount = content.map(|(_, content)| reviews::amounts(&content.actions));
        Subject {
            group: group.address(),
            id: proposal.view.proposal,
            title: &proposal.view.title,
            status: proposal.view.status.as_str(),
            amount: amount.unwrap_or_default(),
            deadline: reviews::deadline(proposal).map(rfc3339),
        }
    }

    fn of_notice(&self, notice: &'a Notice) -> Subject<'a> {
        let view = &notice.view;
        let decision = self.model.under_review(notice);
        let amount = decision.map(|(_, decision)| reviews::amounts(&decision.content.actions));
        let until = view.ends.at;
        Subject {
            group: &view.group,
            id: view.proposal,
            title: &view.title,
            status: Status::Referred { until }.as_str(),
            amount: amount.unwrap_or_default(),
            deadline: Some(rfc3339(until)),
        }
    }

    /// Always a page of the webhook's own group, so that a link says nothing about a partner.
    fn path(&self, kind: Kind<'a>) -> String {
        let own = self.group.address();
        match kind {
            Kind::Vote(_, vote) => paths::proposal(own, vote.view.proposal),
            Kind::Vetoed(team, decision) | Kind::WentAhead(team, decision)
                if team.address() == own =>
            {
                paths::proposal(own, decision.view.proposal)
            }
            _ => paths::below(own, "house"),
        }
    }

    fn sentence(&self, kind: Kind<'a>, name: &str, title: &str) -> String {
        let words = self.words;
        match kind {
            Kind::Vote(step, vote) => self.vote_sentence(step, vote, name, title),
            Kind::Review(step, notice) => {
                let message = match step {
                    ReviewStep::Opened => "news-review",
                    ReviewStep::Closing => "news-review-closing",
                };
                let review = reviews::announcement(words, self.model, notice, title);
                say!(words, message, group = name, review = review)
            }
            Kind::Vetoed(..) => say!(words, "news-vetoed", group = name, title = title),
            Kind::WentAhead(..) => say!(words, "news-went-ahead", group = name, title = title),
        }
    }

    fn vote_sentence(&self, step: VoteStep, vote: &Proposal, name: &str, title: &str) -> String {
        let words = self.words;
        let message = match step {
            VoteStep::Opened if vote.is_in_notice() => "news-notice",
            VoteStep::Opened => "news-opened",
            VoteStep::Closing => "news-vote-closing",
            VoteStep::Decided if wording::is_partners_vote(vote) => "news-own-vote",
            VoteStep::Decided => "news-decided",
            VoteStep::Lost => "news-vote-lost",
        };
        let sources = Sources {
            words,
            chain: self.model,
            model: self.model,
            off_chain: self.off_chain,
        };
        let outcome = sources.state(self.group, vote).in_full;
        say!(
            words,
            message,
            group = name,
            title = title,
            from = words.full_moment(wording::opens_at(vote).unwrap_or(vote.view.opened_at)),
            at = words.full_moment(vote.closes_at()),
            outcome = outcome
        )
    }
}

const fn type_of(kind: Kind<'_>) -> &'static str {
    match kind {
        Kind::Vote(VoteStep::Opened, _) => "vote.opened",
        Kind::Vote(VoteStep::Closing, _) => "vote.closing",
        Kind::Vote(VoteStep::Decided, _) => "vote.decided",
        Kind::Vote(VoteStep::Lost, _) => "vote.lost",
        Kind::Review(ReviewStep::Opened, _) => "review.opened",
        Kind::Review(ReviewStep::Closing, _) => "review.closing",
        Kind::Vetoed(..) => "review.vetoed",
        Kind::WentAhead(..) => "review.executed",
    }
}
