//! A teller's pages: the three steps that set up the key, and the count of a vote.

use askama::Template;
use folkmoot_api::ballot_box::{Request, VoteStage};
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::booth::OwnBooth;
use super::orders;
use super::secrecy::{Secrecy, silent_tellers};
use crate::describe::status;
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Icon, Link, Live, Page, Text};
use crate::{paths, signing};

const POLL_SECONDS: u32 = 20;

#[derive(Template)]
#[template(path = "screens/teller.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    title: String,
    back: Text,
    /// Explains the task, or why there is none.
    lead: String,
    task: Option<Task<'a>>,
    /// The key under which the browser has saved the fingerprint, which later tellers ask to compare.
    fingerprint: Option<String>,
    next: Option<Link>,
    tellers: Live,
}

struct Task<'a> {
    /// 1 to 3 in the key ceremony, and `None` for a count.
    step: Option<u8>,
    seat: SeatId,
    heading: String,
    button: String,
    /// Says on the printed sheet whose code it is.
    owner: String,
    /// The path of the booth's input.
    source: String,
    booth: OwnBooth<'a>,
}

pub(crate) async fn ceremony(req: &RequestContext) -> Reply {
    let (group, words) = (req.group()?, &req.words);
    let overview = paths::below(group.address(), "elections");
    let Some((state, ceremony)) = group.bylaws().zip(group.ceremony()) else {
        return Ok(Answer::redirect(overview));
    };
    let (mut page, own) = (
        Page::named(req, "tellers"),
        req.seat_in(group).map(|own| own.seat),
    );
    let form = orders::from_booth(&mut page, group, state.appointed_by, |one| {
        matches!(one, Request::KeyStep { .. })
    })
    .await;
    let mut tellers = ceremony.tellers.seats.iter().zip(&ceremony.steps);
    let taken = tellers
        .find(|(seat, _)| Some(**seat) == own)
        .map(|(_, taken)| taken.len());
    let due = ceremony
        .next_step()
        .filter(|step| taken.is_some_and(|taken| taken < usize::from(*step)));
    let source = paths::below(group.address(), "tellers.json");
    let task = due.zip(own).map(|(step, seat)| Task {
        step: Some(step),
        seat,
        heading: req.t(&format!("key-step-{step}")),
        button: say!(words, "key-step-submit", step = u32::from(step)),
        owner: say!(
            words,
            "teller-code-of",
            name = req.member_name(group, seat),
            group = words.foreign(group.name()),
            day = words.full_date(req.now())
        ),
        booth: OwnBooth {
            req,
            files: vec![req.nav_link("download-ceremony", &source)],
            form: Some(form),
        },
        source,
    });
    let lead = match (ceremony.next_step(), taken, due) {
        (None, ..) => "key-is-ready",
        (_, Some(_), None) => "key-waiting",
        _ => "key-explained",
    };
    let mut card = Secrecy::of_ceremony(req, group, ceremony);
    let is_news = due.is_some() && !req.query_param("shown").is_empty();
    card.next = is_news.then(|| req.nav_link("key-next-step", req.uri.path()));
    let is_waiting = due.is_none() && !state.key_ready;
    let screen = Screen {
        req,
        title: req.t("page-tellers"),
        back: req.link("page-elections", &overview),
        lead: req.t(lead),
        task,
        fingerprint: taken
            .filter(|taken| *taken > 1)
            .map(|_| format!("{} {}", group.address(), state.appointed_by)),
        next: state
            .key_ready
            .then(|| req.nav_link("wizard-continue", overview)),
        tellers: page.live_region(is_waiting.then_some(POLL_SECONDS), &card),
    };
    screen.show_on(page)
}

pub(crate) async fn count(req: &RequestContext) -> Reply {
    let (group, proposal) = req.proposal()?;
    let card =
        Secrecy::of_vote(req, group, proposal).ok_or_else(|| Refusal::missing("no-such-path"))?;
    let (mut page, back) = (
        Page::named(req, "count"),
        req.proposal_link(group, proposal),
    );
    let form = orders::from_booth(&mut page, group, proposal.view.proposal, |one| {
        matches!(one, Request::Share(_))
    })
    .await;
    let own = req.seat_in(group).map(|own| own.seat);
    let own = own.filter(|own| {
        proposal
            .tellers()
            .is_some_and(|all| all.seats.contains(own))
    });
    let (lead, due) = match (status::stage(proposal), own) {
        (Some(VoteStage::Counted), _) => ("count-complete", None),
        (Some(VoteStage::Counting), None) => ("count-tellers-only", None),
        (Some(VoteStage::Counting), Some(seat)) if silent_tellers(proposal).contains(&seat) => {
            ("count-explained", own)
        }
        (Some(VoteStage::Counting), Some(_)) => ("count-waiting", None),
        _ => ("count-not-now", None),
    };
    let (source, at) = (
        format!("{}/ballots.json", back.href),
        req.words.moment(proposal.view.deadline, req.now()),
    );
    let screen = Screen {
        req,
        title: req.t("page-count"),
        lead: req.t(lead),
        task: due.map(|seat| Task {
            step: None,
            seat,
            heading: say!(
                req.words,
                "count-by",
                count = status::turnout(proposal),
                at = at
            ),
            button: req.t("page-count"),
            owner: String::new(),
            booth: OwnBooth {
                req,
                files: vec![req.nav_link("download-ballots", &source)],
                form: Some(form),
            },
            source,
        }),
        fingerprint: None,
        next: due
            .is_none()
            .then(|| req.nav_link("to-the-proposal", &back.href)),
        back,
        tellers: page.live_region(None, &card),
    };
    screen.show_on(page)
}

impl Screen<'_> {
    fn show_on(&self, mut page: Page<'_>) -> Reply {
        if self.req.wallet.is_none() {
            signing::ask_for_wallet(&mut page);
        }
        (page.runs_booth, page.shows_section) = (self.task.is_some(), false);
        page.screen(self);
        page.finish()
    }
}
