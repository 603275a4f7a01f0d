//! The forms that propose to start joint books, to ask for or pay a share, to leave, and to close.

use folkmoot_api::joint_books::{ShareRequest, split};
use folkmoot_api::msg::Text as Written;
use folkmoot_journal::{Group, Proposal};
use folkmoot_services::books::{self, Decision, MAX_TEXT};
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::ui::{Form, FormScreen, Page};
use crate::{discussion, signing};

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let own = req.membership_in(group)?;
    let cx = req.services();
    let kind = req.segment("kind");
    let venture = req.query_param("venture").to_owned();
    let mut form = Form::new(req, "review");
    let decision = match kind {
        "start" => read_terms(&mut form, group, &books::partners_denom(cx, group)?),
        "ask" => {
            let amount = form.booked_amount(&books::require_running(cx, group)?);
            amount.map(|amount| Decision::RequestShares { amount })
        }
        "holder" => {
            books::require_running(cx, group)?;
            read_holder(&mut form, group)
        }
        "close" => Some(Decision::Close {}),
        "pay-in" => Some(Decision::PayShare { venture }),
        "leave" => Some(Decision::Leave { venture }),
        _ => return Err(Refusal::missing("no-such-path")),
    };
    let spec = match decision {
        Some(decision) => Some(books::decision(cx, group, decision).await?),
        None => None,
    };
    let text = form.optional(|form| form.lines("text", MAX_TEXT));
    if !own.is_direct() && group.remote().is_none() {
        form.button("draft");
    }
    let mut page = Page::named(req, &format!("books-{kind}"));
    let name = req.words.quoted(group.name());
    let mut intro = vec![say!(req.words, format!("books-about-{kind}"), group = name)];
    let mut conditions = Vec::new();
    if let Some(spec) = &spec {
        page.title = req.words.foreign(&spec.title);
        for action in &spec.actions {
            let dues = books::unpaid_dues(cx, group, action).await?;
            let outlook = books::outlook(cx, group, action);
            intro.extend(outlook.figures.into_iter().chain(dues));
            conditions.extend(outlook.conditions);
        }
    }
    intro.extend(req.proposing_note(group));
    if let Some(mut spec) = form.submitted(spec) {
        spec.text = text.map_or(Written::None, Written::Stored);
        page.attempt(match req.form_value("button") {
            "draft" => discussion::share_draft(req, group, spec).await,
            _ => signing::propose(req, group, spec).await,
        });
    }
    let mut screen = FormScreen::new(form).intro(intro);
    screen.fold = (!conditions.is_empty()).then(|| (req.t("books-conditions"), conditions));
    screen.show_on(&mut page);
    page.finish()
}

/// Starting books that are already running changes only their account holder.
fn read_holder(form: &mut Form<'_>, joint: &Group) -> Option<Decision> {
    let req = form.req;
    let present = joint.joint_books().map(|books| &books.account_holder);
    let mut others = books::partners(req.services(), joint);
    others.retain(|partner| Some(&partner.address) != present);
    let options = others.into_iter().map(|partner| {
        (
            partner.address.clone(),
            partner.address,
            req.words.foreign(&partner.name),
        )
    });
    Some(Decision::StartBooks {
        account_holder: form.choice("books-holder", options)?,
        shares: Vec::new(),
    })
}

/// Reads the account holder, and a first total that is split equally or by the partners' votes.
fn read_terms(form: &mut Form<'_>, joint: &Group, denom: &str) -> Option<Decision> {
    let req = form.req;
    let partners = books::partners(req.services(), joint);
    let options = partners.iter().map(|partner| {
        (
            partner.address.clone(),
            partner.address.clone(),
            req.words.foreign(&partner.name),
        )
    });
    let account_holder = form.choice("books-holder", options);
    let total = form.optional(|form| form.booked_amount(denom));
    form.preset("books-split", "equal");
    let by_votes = form.term("books-split", &[false, true], |by_votes| {
        if by_votes { "votes" } else { "equal" }
    })?;
    let weights = partners.iter().map(|partner| {
        let seat = joint.state.seats.of(&partner.address).filter(|_| by_votes);
        seat.map_or(1, |seat| u128::from(seat.weight))
    });
    let parts = split(total.unwrap_or(0).into(), &weights.collect::<Vec<_>>());
    let shares = partners.iter().zip(parts).filter(|(_, part)| *part > 0);
    Some(Decision::StartBooks {
        account_holder: account_holder?,
        shares: shares
            .map(|(partner, part)| ShareRequest::new(&partner.address, part))
            .collect(),
    })
}

/// Warns of a venture's unpaid dues on an open vote that changes its partners.
pub(crate) async fn warn_of_dues(
    page: &mut Page<'_>,
    group: &Group,
    proposal: &Proposal,
) -> Result<(), Refusal> {
    let req = page.req;
    let original = req.model.original(group, proposal);
    if let Some((home, original)) =
        original.filter(|(_, original)| !original.view.status.is_final())
    {
        for action in &original.content.actions {
            for sentence in books::unpaid_dues(req.services(), home, action).await? {
                page.warning(sentence);
            }
        }
    }
    Ok(())
}
