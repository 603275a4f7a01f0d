//! The form with which a member vouches for another member's new passkey, as a guardian or by proposing it.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text as Written};
use folkmoot_journal::{Approvers, Group};
use folkmoot_words::say;

use super::short_code;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Control, Form, FormScreen, Page};

const APPROVE: &str = "approve-recovery";
const PROPOSE: &str = "propose-recovery";

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words, seat) = (req.group()?, &req.words, req.id()?);
    let (own, member) = (req.member_of(group)?, group.state.seats.get(seat));
    if seat == own.seat || member.is_none_or(|one| one.left_at.is_some() || one.holder.is_group()) {
        return Err(Refusal::missing("no-such-path"));
    }
    let name = req.member_name(group, seat);
    let mut page = Page::new(req, say!(words, "restore-heading", name = name));
    let approvers = group
        .approvers(seat, req.now())
        .filter(|all| all.seats.contains(&own.seat));
    // The quicker way comes first.
    let (first, second) = match &approvers {
        Some(all) if all.are_guardians => (APPROVE, Some(PROPOSE)),
        Some(_) => (PROPOSE, Some(APPROVE)),
        None => (PROPOSE, None),
    };
    let mut form = Form::new(req, first);
    if let Some(second) = second {
        form.button(second);
    }
    let chosen = second
        .filter(|name| *name == req.form_value("button"))
        .unwrap_or(first);
    let found = short_code::find(req, req.form_value("short-code")).await?;
    let new = form.field("short-code", Control::Line(Vec::new()), |_| {
        found.ok_or_else(|| req.t("fault-short-code"))
    });
    if let Some((wallet, signer)) = form.submitted(new).zip(req.wallet.as_ref()) {
        let summary = vec![("seat", name.clone()), ("short-code", short_code(&wallet))];
        let (act, label) = if chosen == APPROVE {
            (
                ExecuteMsg::ApproveRecovery { seat, wallet },
                "submit-approve-recovery",
            )
        } else {
            let proposal = ProposalSpec {
                // A title may be public even where names aren't.
                title: say!(words, "restore-title", seat = seat.to_string()),
                text: Written::None,
                actions: vec![Action::RecoverSeat { seat, wallet }],
                parties: Vec::new(),
            };
            (ExecuteMsg::Propose { proposal }, "page-propose")
        };
        page.attempt(signing::order(req, group, signer, act, label.to_owned(), summary).await);
    }
    FormScreen::new(form)
        .intro([say!(words, "restore-about", name = name)])
        .intro(ways(req, group, approvers.as_ref()))
        .show_on(&mut page);
    page.finish()
}

/// Explains what each button takes. `approvers` is `None` if the visitor isn't one of them.
fn ways(req: &RequestContext, group: &Group, approvers: Option<&Approvers>) -> Vec<String> {
    let words = &req.words;
    let vote = |key: &str| say!(words, key, time = words.time(group.recovery_notice()));
    let Some(all) = approvers else {
        return vec![vote("restore-by-vote")];
    };
    let approve = |key: &str| {
        say!(
            words,
            key,
            needed = all.needed,
            time = words.time(all.notice)
        )
    };
    if all.are_guardians {
        vec![approve("restore-as-guardian")]
    } else {
        vec![vote("restore-without-guardians"), approve("restore-by-all")]
    }
}
