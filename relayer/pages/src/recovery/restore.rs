//! The form with which a member vouches for another member's new passkey, as a guardian or by proposing it.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text as Written};
use folkmoot_words::say;

use super::short_code;
use crate::error::Refusal;
use crate::request::{Reply, RequestContext};
use crate::signing;
use crate::ui::{Control, Form, FormScreen, Page};

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (group, words, seat) = (req.group()?, &req.words, req.id()?);
    let (own, member) = (req.member_of(group)?, group.state.seats.get(seat));
    if seat == own.seat || member.is_none_or(|one| one.left_at.is_some() || one.holder.is_group()) {
        return Err(Refusal::missing("no-such-path"));
    }
    let name = req.member_name(group, seat);
    let mut page = Page::new(req, say!(words, "restore-heading", name = name));
    let may_approve = group.asks_to_approve(seat, own, req.now());
    let mut form = Form::new(
        req,
        if may_approve {
            "approve-recovery"
        } else {
            "propose-recovery"
        },
    );
    if may_approve {
        form.button("propose-recovery");
    }
    let found = short_code::find(req, req.form_value("short-code")).await?;
    let new = form.field("short-code", Control::Line(Vec::new()), |_| {
        found.ok_or_else(|| req.t("fault-short-code"))
    });
    if let Some((wallet, signer)) = form.submitted(new).zip(req.wallet.as_ref()) {
        let summary = vec![("seat", name.clone()), ("short-code", short_code(&wallet))];
        let (act, label) = match may_approve && req.form_value("button") != "propose-recovery" {
            true => (
                ExecuteMsg::ApproveRecovery { seat, wallet },
                "submit-approve-recovery",
            ),
            false => {
                let proposal = ProposalSpec {
                    // A title may be public even where names aren't.
                    title: say!(words, "restore-title", seat = seat.to_string()),
                    text: Written::None,
                    actions: vec![Action::RecoverSeat { seat, wallet }],
                    parties: Vec::new(),
                };
                (ExecuteMsg::Propose { proposal }, "page-propose")
            }
        };
        page.attempt(signing::order(req, group, signer, act, label.to_owned(), summary).await);
    }
    let how = req.t(if may_approve {
        "restore-as-guardian"
    } else {
        "restore-by-vote"
    });
    (FormScreen::new(form).intro([say!(words, "restore-about", name = name), how]))
        .show_on(&mut page);
    page.finish()
}
