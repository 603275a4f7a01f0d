//! Describes the account and its change to a member, with the steps that they can take.

use folkmoot_journal::Group;
use folkmoot_rules::{ProposalId, Seconds};
use folkmoot_words::say;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::published::change_warning;
use super::state::{Account, Change, State, notice_period};
use super::vote;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::member_names::member_name;
use crate::base::permissions::Operation;
use crate::books::common::access::{has_own_account, require_books};
use crate::books::common::names::member_names;
use crate::books::common::second_member::{Endorsements, require_session, require_voter};

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BankAccounts {
    pub current: Option<BankAccount>,
    /// Whether the current account is shown to other groups, and not only for dues.
    pub is_confirmed: bool,
    /// The account that is to replace it.
    pub change: Option<BankAccount>,
    /// When the change takes effect if nobody objects, in Unix seconds. `None` while it lacks a signature or a decision.
    pub changes_at: Option<u64>,
    /// How long a new change would wait.
    pub notice: Seconds,
    pub may_request: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
pub struct BankAccount {
    pub id: String,
    pub details: String,
    /// Who has entered, signed or objected to it, and what happens next, in the caller's language.
    pub sentences: Vec<String>,
    /// The vote on an account that a member has objected to.
    pub proposal: Option<ProposalId>,
    /// The steps that the caller can take.
    pub steps: Vec<AccountStep>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum AccountStep {
    Sign,
    Object,
    Propose,
    Apply,
    Withdraw,
}

pub(super) fn require_account(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    require_books(cx, group)?;
    if !has_own_account(group) || group.remote().is_some() {
        return Err(Error::conflict("account-held-elsewhere"));
    }
    Ok(())
}

pub async fn show(cx: Context<'_>, group: &Group) -> Result<BankAccounts, Error> {
    require_account(cx, group)?;
    let state = State::load(cx, group).await?;
    describe(cx, group, &state).await
}

/// Returns the account with this ID, if the caller can take the step now.
pub(super) async fn require_step(
    cx: Context<'_>,
    group: &Group,
    id: &str,
    step: AccountStep,
) -> Result<(State, Account), Error> {
    require_account(cx, group)?;
    require_voter(cx, group)?;
    let state = State::load(cx, group).await?;
    let view = describe(cx, group, &state).await?;
    let mut shown = view.current.iter().chain(&view.change);
    let is_offered = shown.any(|account| account.id == id && account.steps.contains(&step));
    let waiting = state.change.as_ref().map(|change| &change.account);
    let found = state
        .current
        .iter()
        .chain(waiting)
        .find(|account| account.id == id)
        .cloned();
    match found {
        Some(account) if is_offered => Ok((state, account)),
        Some(_) => Err(Error::conflict("bank-account-step")),
        None => Err(Error::missing("not-waiting")),
    }
}

async fn describe(cx: Context<'_>, group: &Group, state: &State) -> Result<BankAccounts, Error> {
    let words = cx.words;
    let mut view = BankAccounts {
        current: None,
        is_confirmed: false,
        change: None,
        changes_at: state.changes_at,
        notice: notice_period(group),
        may_request: require_session(cx).is_ok() && cx.may(group, Operation::KeepBooks),
    };
    if let Some(account) = &state.current {
        view.is_confirmed = account.is_confirmed(cx, group).await?;
        let signatures = account.signatures(cx, group).await?;
        let mut shown = outline(cx, group, account, &signatures);
        if view.is_confirmed {
            shown.steps.clear();
        } else if let Some(at) = signatures.agreed_at() {
            shown
                .sentences
                .push(say!(words, "check-agreed-at", day = words.full_date(at)));
        }
        view.current = Some(shown);
    }
    if let Some(change) = &state.change {
        let signatures = change.account.signatures(cx, group).await?;
        let mut shown = describe_change(cx, group, change, &signatures);
        shown.sentences.push(match state.changes_at {
            Some(at) => say!(words, "group-account-applies", day = words.full_date(at)),
            None if change.needs_vote() => say!(
                words,
                "group-account-needs-vote",
                code = vote::code(&change.account)
            ),
            None => say!(
                words,
                "group-account-needs-two",
                time = words.time(change.notice)
            ),
        });
        view.change = Some(shown);
    }
    Ok(view)
}

fn outline(
    cx: Context<'_>,
    group: &Group,
    account: &Account,
    signatures: &Endorsements<'_>,
) -> BankAccount {
    let words = cx.words;
    let mut sentences = vec![match account.entered_by {
        Some(seat) => say!(
            words,
            "group-account-entered-by",
            name = member_name(words, group, seat)
        ),
        None => say!(words, "group-account-imported"),
    }];
    if !signatures.is_empty() {
        let names = member_names(words, group, &signatures.endorsers());
        sentences.push(say!(words, "group-account-approved-by", names = names));
    }
    let steps = [
        signatures.may_endorse(cx).then_some(AccountStep::Sign),
        require_voter(cx, group)
            .is_ok()
            .then_some(AccountStep::Object),
    ];
    BankAccount {
        id: account.id.clone(),
        details: account.details.clone(),
        sentences,
        proposal: None,
        steps: steps.into_iter().flatten().collect(),
    }
}

fn describe_change(
    cx: Context<'_>,
    group: &Group,
    change: &Change,
    signatures: &Endorsements<'_>,
) -> BankAccount {
    let mut shown = outline(cx, group, &change.account, signatures);
    let mut motion = None;
    if let Some((objector, _)) = change.objection {
        let name = member_name(cx.words, group, objector);
        shown
            .sentences
            .push(say!(cx.words, "check-objected-by", names = name));
        shown.steps.clear();
        motion = vote::find(group, &change.account);
    }
    shown.proposal = motion.map(|motion| motion.view.proposal);
    let Ok(own) = require_voter(cx, group) else {
        return shown;
    };
    if change.needs_vote() {
        shown.steps.extend(match motion {
            Some(motion) => vote::has_passed(motion).then_some(AccountStep::Apply),
            None => Some(AccountStep::Propose),
        });
    }
    let is_objector = change.objection.is_some_and(|(seat, _)| seat == own);
    // Without a treasurer every voter keeps the books, and one of them must not undo the others' signatures or vote.
    let has_support = if change.needs_vote() {
        motion.is_some() || (is_objector && signatures.is_agreed())
    } else {
        change.decided_at.is_some() || signatures.is_agreed()
    };
    if change.account.entered_by == Some(own)
        || (!has_support && cx.may(group, Operation::KeepBooks))
    {
        shown.steps.push(AccountStep::Withdraw);
    }
    shown
}

/// Returns the details that members see with their dues, and any warning about them.
pub(in crate::books) async fn for_dues(
    cx: Context<'_>,
    group: &Group,
) -> Result<(String, Option<String>), Error> {
    let state = State::load(cx, group).await?;
    let mut warnings = Vec::new();
    if let Some(account) = &state.current {
        if !account.is_confirmed(cx, group).await? {
            warnings.push(say!(cx.words, "group-account-unconfirmed"));
        }
        warnings.extend(change_warning(cx, account.changed_at, state.changes_at));
    }
    if state.change.is_some() && state.changes_at.is_none() {
        warnings.push(say!(cx.words, "group-account-requested"));
    }
    let details = state.current.map(|account| account.details);
    Ok((
        details.unwrap_or_default(),
        (!warnings.is_empty()).then(|| warnings.join(" ")),
    ))
}
