//! Keeps a title such as "Write off $60 that Ben owes" out of subjects, and out of mail without details.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_words::say;

use crate::base::notices::notice::Notice;
use crate::base::notices::reader::Reader;

/// Names a notice's proposal by its number instead, if it is about money and its title may have an amount.
pub fn hide(reader: Reader<'_>, notice: &mut Notice) {
    let cx = reader.cx;
    let found = notice.mail.proposal.as_ref().and_then(|(address, id)| {
        let group = cx.model.group(address)?;
        Some((group, group.proposal(*id)?))
    });
    let Some((group, proposal)) = found else {
        return;
    };
    let title = reader.title(group, proposal);
    let content = cx.model.content(group, proposal);
    if !title.contains(char::is_numeric)
        || content.is_some_and(|(_, content)| !content.actions.iter().any(is_about_money))
    {
        return;
    }
    let quoted = reader.quoted_title(group, proposal);
    let neutral = say!(cx.words, "mail-proposal", number = proposal.view.proposal);
    let replace = |text: &str| {
        if text.contains(&quoted) {
            text.replace(&quoted, &neutral)
        } else {
            text.replace(&title, &neutral)
        }
    };
    notice.mail.subject = replace(&notice.mail.subject);
    notice.mail.brief = Some(replace(&notice.headline));
}

fn is_about_money(action: &Action) -> bool {
    match action {
        Action::ProposeUpstream { proposal, .. } => proposal.actions.iter().any(is_about_money),
        Action::ConfirmEntry(_)
        | Action::RequestShares { .. }
        | Action::OpenCycle { .. }
        | Action::Veto { .. } => true,
        _ => action.counts_as(ActionKind::Spend) || !action.coins().is_empty(),
    }
}
