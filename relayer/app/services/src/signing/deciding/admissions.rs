//! Recognises a person whose invitation the members overturned. The contract can't, because each list has a new hash.

use std::collections::HashSet;

use folkmoot_api::action::Action;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_api::special_rules::YEAR;
use folkmoot_journal::Group;
use folkmoot_rules::Status;

use super::offices::office_of;
use crate::base::context::Context;
use crate::base::error::Error;

/// Whether a message asks an office to invite an email address whose invitation the members overturned in the past year.
pub(crate) async fn repeats_overturned_invitation(
    cx: Context<'_>,
    group: &Group,
    act: &ExecuteMsg,
) -> Result<bool, Error> {
    let ExecuteMsg::ProposeUnder(under) = act else {
        return Ok(false);
    };
    let rule = group.special_rules().rule(&under.rule);
    if rule.is_none_or(|rule| rule.office.is_none()) {
        return Ok(false);
    }
    let invited = addresses(cx, group, &under.proposal.actions).await?;
    if invited.is_empty() {
        return Ok(false);
    }
    let refused = addresses(cx, group, &overturned_actions(group, cx.now())).await?;
    Ok(!invited.is_disjoint(&refused))
}

fn overturned_actions(group: &Group, now: u64) -> Vec<Action> {
    let overturned = group.proposals().filter(|decision| {
        decision.view.status == Status::Rescinded
            && office_of(decision).is_some()
            && now < YEAR.after(decision.view.opened_at)
    });
    overturned
        .flat_map(|decision| decision.content.actions.iter().cloned())
        .collect()
}

async fn addresses(
    cx: Context<'_>,
    group: &Group,
    actions: &[Action],
) -> Result<HashSet<String>, Error> {
    let mut found = HashSet::new();
    for action in actions {
        let Action::Invite(batch) = action else {
            continue;
        };
        let emails: Vec<String> = sqlx::query_scalar(
            "SELECT email FROM invitees WHERE grp = $1 AND list = $2 AND email <> ''",
        )
        .bind(group.address())
        .bind(batch.list.to_hex())
        .fetch_all(cx.db.readers())
        .await?;
        for email in emails {
            found.insert(email.to_lowercase());
        }
    }
    Ok(found)
}
