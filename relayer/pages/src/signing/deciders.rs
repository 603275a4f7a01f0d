//! The buttons with which a proposer chooses who decides on the page for signing, and the same question in the form
//! for a general decision.

use folkmoot_api::special_rules::SpecialRule;
use folkmoot_journal::Group;
use folkmoot_services::deciding::choices::{self, Choices};
use folkmoot_services::deciding::own_vote::{is_cast, without};
use folkmoot_services::preflight;
use folkmoot_words::say;

use super::own_vote;
use super::request::{SigningKind, SigningRequest};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Form;

/// The field that has the choice. Any form that makes a proposal can post it.
pub(crate) const FIELD: &str = "decided-by";
/// The form's answer. Unlike [`FIELD`], it gives way if the finished proposal doesn't allow it, as with a board and a motion.
const PREFERENCE: &str = "who-decides";
const MEMBERS: &str = "members";
/// Precedes a rule's name, which could itself be "members".
const RULE: &str = "rule:";

/// Returns the posted rule, or else the default. `None` is the members' usual rule.
pub(super) fn chosen<'a>(
    req: &'a RequestContext,
    choices: &'a Choices,
) -> Result<Option<&'a str>, Refusal> {
    match req.form_value(FIELD) {
        "" => {
            let mut rules = choices.all().into_iter();
            let preferred = rules.find(|rule| value_of(*rule) == req.form_value(PREFERENCE));
            Ok(preferred.unwrap_or(choices.default_rule()))
        }
        MEMBERS => Ok(None),
        other => other.strip_prefix(RULE).map(Some).ok_or_else(|| {
            Refusal::refused(format!(
                "{FIELD} must be '{MEMBERS}', or '{RULE}' and a rule's name, but is {other:?}"
            ))
        }),
    }
}

fn value_of(rule: Option<&str>) -> String {
    rule.map_or_else(|| MEMBERS.to_owned(), |name| format!("{RULE}{name}"))
}

/// Asks who makes a general decision, without suggesting an answer, if the group has a stricter rule for some of them.
pub(crate) fn ask(form: &mut Form<'_>, group: &Group) {
    let req = form.req;
    let rules = choices::for_statement(req.services(), group);
    if rules.is_empty() || req.seat_in(group).is_none() {
        return;
    }
    let options = rules.into_iter().map(|rule| {
        let value = value_of(rule.map(|rule| rule.name.as_str()));
        ((), value, option_label(req, rule))
    });
    // Browsers require an answer. A script that posts none gets the default.
    if form.is_sent() && form.raw(PREFERENCE).is_empty() {
        form.optional(|form| form.choice(PREFERENCE, options));
    } else {
        form.choice(PREFERENCE, options);
    }
}

fn option_label(req: &RequestContext, rule: Option<&SpecialRule>) -> String {
    let words = &req.words;
    let Some(rule) = rule else {
        return req.t("who-decides-usual");
    };
    match &rule.office {
        Some(office) => say!(
            words,
            "who-decides-office",
            office = words.preset_label(office)
        ),
        None => say!(
            words,
            "who-decides-stricter",
            rule = words.quoted_name(&rule.name)
        ),
    }
}

/// Returns a button for each choice but the current one.
pub(crate) fn buttons<'v>(req: &'v RequestContext, request: &SigningRequest) -> Vec<Form<'v>> {
    let SigningKind::Order { order, choices, .. } = &request.kind else {
        return Vec::new();
    };
    let rules = choices.all();
    let joint = order.act.upstream_proposal().map(|(joint, _)| joint);
    let group = req.model.group(joint.unwrap_or(&request.group));
    let Some(group) = group.filter(|_| rules.len() > 1 && request.is_changeable(req)) else {
        return Vec::new();
    };
    let current = choices::rule_of(&order.act);
    let mut buttons = Vec::new();
    for (index, rule) in rules.into_iter().enumerate() {
        if rule != current {
            let mut form = Form::about(req, "decider", index);
            form.hidden_field(FIELD, value_of(rule));
            form.relabel(label(req, group, rule, current));
            buttons.push(form);
        }
    }
    buttons
}

fn label(req: &RequestContext, group: &Group, rule: Option<&str>, current: Option<&str>) -> String {
    let words = &req.words;
    let office_of = |name: Option<&str>| group.special_rules().rule(name?)?.office.as_deref();
    let is_same_voters = office_of(rule) == office_of(current);
    match (rule, office_of(rule)) {
        (None, _) if is_same_voters => req.t("decider-usual"),
        (None, _) => req.t("submit-decider"),
        (Some(name), _) if is_same_voters => {
            say!(words, "decider-rule", rule = words.quoted_name(name))
        }
        (Some(_), Some(office)) => {
            say!(words, "decider-office", office = words.preset_label(office))
        }
        (Some(name), None) => say!(
            words,
            "decider-members-rule",
            rule = words.quoted_name(name)
        ),
    }
}

/// Replaces a request with one for the posted rule, or for the posted state of "Also vote Yes". Its texts and files are
/// stored already, so nothing is sent again.
pub(crate) async fn change(req: &RequestContext, token: &str) -> Reply {
    let tokens = &req.site.tokens;
    let stored: Option<SigningRequest> = tokens.get(token, req.clock()).await?;
    let mut request = stored.ok_or_else(|| Refusal::missing("paper-gone"))?;
    let wallet = req
        .wallet
        .as_ref()
        .filter(|own| request.wallets.contains(own));
    let wallet = wallet.filter(|_| request.is_changeable(req));
    let wallet = wallet.ok_or_else(|| Refusal::conflict("decider-fixed"))?;
    let SigningKind::Order {
        order,
        warnings,
        choices,
        may_vote,
        ..
    } = &mut request.kind
    else {
        return Err(Refusal::conflict("decider-fixed"));
    };
    let group = req.group_at(&request.group)?;
    let mut act = without((*order.act).clone());
    let votes = match own_vote::posted(req) {
        Some(is_ticked) => is_ticked,
        None => {
            act = choices::under(act, chosen(req, choices)?);
            is_cast(&order.act)
        }
    };
    let relayer = req.relayer();
    let plain = preflight::check_sealed(req.services(), &relayer, group, wallet, act).await?;
    let (checked, is_offered) = own_vote::add_if_wanted(req, group, wallet, plain, votes).await?;
    *may_vote = is_offered;
    let expires = checked.order.expires;
    *order = checked.order;
    *warnings = checked.warnings.unwrap_or_default();
    request.message = checked.form.payment_format.unwrap_or(checked.form.message);
    let texts = request.kind.texts(req).await?;
    texts.expire_at(&req.site.db, expires).await?;
    // The request keeps its address, so Back still works, and the proposal can be signed only once.
    let replace = move |stored: &mut SigningRequest| {
        if stored.signatures.is_empty() {
            *stored = request;
        }
    };
    tokens.update(token, req.clock(), replace).await?;
    Ok(Answer::redirect(format!("/sign/{token}")))
}
