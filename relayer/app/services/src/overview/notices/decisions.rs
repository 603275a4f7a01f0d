//! The votes and other steps on the chain that wait for a member.

use folkmoot_api::msg::{Origin, SeatView};
use folkmoot_journal::{Group, InboxItem, PrivateTexts, Proposal, RecoveryNeed, Topic};
use folkmoot_rules::Status;
use folkmoot_words::{Words, say};

use crate::base::context::Context;
use crate::base::notices::notice::{Kind, Notice};
use crate::base::notices::reader::Reader;
use crate::base::paths;
use crate::books::vetoed_before;
use crate::governance::groups::wording;
use crate::signing::deciding::offices::is_outdated;
use crate::signing::deciding::payees::is_own_bill;

pub(super) fn tasks(reader: Reader<'_>) -> Vec<Notice> {
    let mut needs = reader.cx.model.inbox(reader.wallet);
    needs.retain(|need| is_asked(reader.cx, need));
    needs.iter().map(|need| task(reader, need)).collect()
}

/// False for a vote that can't count, and for an officer's vote on a payment to herself.
pub fn is_asked(cx: Context<'_>, need: &InboxItem<'_>) -> bool {
    let Topic::Vote(vote) = need.topic else {
        return true;
    };
    !is_for_former_partner(need.group, vote)
        && !is_outdated(vote)
        && !is_own_bill(cx, need.group, vote, need.seat)
}

/// A group's votes on joint decisions stay open after it has left, but can't count.
pub(super) fn is_for_former_partner(group: &Group, vote: &Proposal) -> bool {
    let Origin::Mirror { group: joint, .. } = &vote.view.origin else {
        return false;
    };
    let mut links = group.state.about.uplinks.iter();
    links.all(|link| link.group != *joint)
}

fn task(reader: Reader<'_>, need: &InboxItem<'_>) -> Notice {
    let cx = reader.cx;
    let words = cx.words;
    let deadline = need.deadline(cx.now());
    let (mut about, path) = subject(words, need);
    if let Some(proposal) = need.proposal() {
        let stored = words.foreign(&proposal.view.title);
        about = about.replace(&stored, &reader.title(need.group, proposal));
    }
    let mut notice = Notice::need_by(cx, need.group, need.topic.as_str(), &about, path, deadline);
    notice.key = format!("{}/{}", notice.key, subject_for_key(cx, need));
    notice.until = Some(need.until);
    let deadline = deadline.map(|at| words.moment(at, cx.now()));
    describe_for_mail(reader, need, &about, &mut notice);
    if let Topic::Vote(proposal) = need.topic {
        // The news announces a notice period but not its end, so such a vote is mailed like a task.
        notice.set_kind(match proposal.formalities() {
            Some(found) if found.opens_at > proposal.view.opened_at => Kind::Task,
            _ => Kind::Vote,
        });
        notice.title = reader.title(need.group, proposal);
        let details = &mut notice.details;
        details.extend(wording::joint_stage(words, proposal));
        if let Some((joint, decision)) = wording::joint_decision(cx, need.group, proposal) {
            details.push(words.foreign(joint.name()));
            details
                .extend((!decision.is_undecided()).then(|| say!(words, "joint-already-decided")));
        }
        details.extend(wording::kind(words, proposal));
        details.extend(deadline.map(|at| say!(words, "closes", at = at)));
    } else {
        let details = &mut notice.details;
        details.push(about);
        details.extend(deadline.map(|at| say!(words, "until", at = at)));
    }
    if let Topic::Notice(review) = need.topic
        && vetoed_before(cx, need.group, review).is_some()
    {
        let warning = say!(words, "veto-of-same-payee");
        notice.mail.facts.insert(0, warning.clone());
        notice.details.push(warning);
    }
    let action = match need.topic {
        Topic::Vote(_) => "cast-vote",
        Topic::Count(_) => "inbox-count",
        Topic::Candidacy(_) => "inbox-answer",
        Topic::KeyStep(_) => "wizard-continue",
        _ => "inbox-review",
    };
    notice.action = Some(say!(words, action));
    notice
}

/// Released keys contain the member's name. This leaves out her corrections of it, which would make the task a new one.
fn subject_for_key(cx: Context<'_>, need: &InboxItem<'_>) -> String {
    let subject = need.subject();
    let starts_with_name = match need.topic {
        Topic::Recovery(RecoveryNeed::Own(_)) => false,
        Topic::Recovery(_) | Topic::RecoveryPlan | Topic::WalletRemoval(_) => true,
        _ => false,
    };
    if starts_with_name
        && let Some(shown) = need.group.state.seats.get(need.seat)
        && let Some(stored) = need.group.on_chain().state.seats.get(need.seat)
    {
        let original = cx.resolver().name(need.seat, &stored.name);
        return subject.replacen(&shown.name, original.as_ref().unwrap_or(&stored.name), 1);
    }
    subject
}

fn describe_for_mail(reader: Reader<'_>, need: &InboxItem<'_>, about: &str, notice: &mut Notice) {
    let words = reader.cx.words;
    let mail = &mut notice.mail;
    if let Some(proposal) = need.proposal() {
        mail.proposal = Some((need.group.address().to_owned(), proposal.view.proposal));
    }
    match need.topic {
        Topic::Vote(proposal) => {
            let group = words.foreign(need.group.name());
            let title = reader.quoted_title(need.group, proposal);
            mail.subject = say!(words, "mail-subject-vote", group = group, title = title);
            mail.facts
                .extend(wording::joint_origin(reader.cx, need.group, proposal));
        }
        Topic::Notice(review) => {
            mail.subject = format!("{}: {about}", mail.subject);
            mail.facts.push(say!(words, "mail-review"));
            mail.proposal = Some((review.view.group.clone(), review.view.proposal));
        }
        _ if need.proposal().is_some() => mail.subject = format!("{}: {about}", mail.subject),
        _ => {}
    }
}

/// Returns a step's subject, and the path of the page where the member can deal with it.
pub fn subject(words: &Words, need: &InboxItem<'_>) -> (String, String) {
    let group = need.group.address();
    let path = match (need.proposal(), need.topic) {
        (_, Topic::Count(one)) => format!("{}/count", paths::proposal(group, one.view.proposal)),
        (_, Topic::KeyStep(_)) => paths::below(group, "tellers"),
        (Some(one), _) => paths::proposal(group, one.view.proposal),
        (_, Topic::Notice(_)) => paths::below(group, "house"),
        (_, Topic::Nomination(_)) => paths::below(group, "roles"),
        (_, Topic::Recovery(RecoveryNeed::Complete(_))) => paths::RECOVER.to_owned(),
        _ => paths::seat(group, need.seat),
    };
    // A new key means nothing to a member. Their page has the details.
    let about = match (need.topic, need.group.state.seats.get(need.seat)) {
        (Topic::Recovery(_) | Topic::Approval(_) | Topic::Offer(_), Some(seat)) => {
            seat.name.clone()
        }
        _ => need.subject(),
    };
    (words.foreign(&about), path)
}

/// Returns the elections that are open for nominations, except those in which the member has been nominated.
pub(super) fn open_nominations(cx: Context<'_>, group: &Group, seat: &SeatView) -> Vec<Notice> {
    let open = group
        .unfinished()
        .filter(|one| one.view.status == Status::Open && one.electorate.contains(seat.seat));
    let notices = open.filter_map(|proposal| {
        let rules = proposal.formalities()?;
        let mut nominees = proposal
            .box_vote()
            .into_iter()
            .flat_map(|vote| &vote.candidates);
        let is_open =
            rules.election.is_some() && rules.runoff_of.is_none() && cx.now() < rules.opens_at;
        if !is_open || nominees.any(|one| one.seat == seat.seat) {
            return None;
        }
        let about = cx.words.foreign(&proposal.view.title);
        let path = paths::proposal(group.address(), proposal.view.proposal);
        let mut notice = Notice::need(cx, group, "candidates", "", about, path);
        let at = cx.words.moment(rules.opens_at, cx.now());
        notice.details.push(say!(cx.words, "until", at = at));
        // The news has announced the election, so it isn't mailed again as a task.
        notice.set_kind(Kind::Vote);
        notice.until = Some(rules.opens_at);
        Some(notice)
    });
    notices.collect()
}
