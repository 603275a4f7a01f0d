//! The summary that the founder checks before creating a group.

use std::collections::BTreeSet;

use folkmoot_api::charter::CharterSpec;
use folkmoot_founding::{FOUNDING_WAIT, Founding};
use folkmoot_services::founding::{NewGroup, PersonDetails, officer_line};
use folkmoot_services::rules::Rulebook;
use folkmoot_words::{Words, say};

use super::draft::{Complete, is_federation};
use crate::request::RequestContext;
use crate::ui::{Form, Rules};

/// The most members that the summary names.
const MAX_NAMED: usize = 8;

pub(super) struct Summary {
    pub(super) warning: Option<String>,
    /// Labels and values.
    pub(super) lines: Vec<(String, String)>,
    pub(super) election_rules: Option<String>,
    pub(super) rules: Rules,
    pub(super) addresses: Vec<String>,
}

fn invited(form: &Form<'_>, new: &NewGroup) -> String {
    let words = &form.req.words;
    let names = named(words, new.invitees.iter().map(|one| &one.name));
    if is_federation(form) {
        return names;
    }
    let wait = say!(words, "wizard-waits", time = words.time(FOUNDING_WAIT));
    format!("{names}\n{wait}")
}

fn bylaws(words: &Words, new: &NewGroup) -> Option<String> {
    let bylaws = new.bylaws.as_ref()?;
    let mut lines = words.bylaws(bylaws);
    if bylaws.secret_elections {
        lines.push(say!(words, "wizard-secret-elections"));
    }
    Some(lines.join(" "))
}

/// Warns if a member is also invited. A founder often pastes a spreadsheet that has their own row.
fn duplicate_warning(form: &Form<'_>, new: &NewGroup) -> Option<String> {
    let words = &form.req.words;
    // A federation's founder can also be the contact of a member co-op.
    let own_address = new.founder_email.as_ref().filter(|_| !is_federation(form));
    let seats = new.group.seats.iter();
    let members: BTreeSet<_> = seats.map(|seat| seat.name.to_lowercase()).collect();
    new.invitees.iter().find_map(|person| {
        let has_own_address =
            own_address.is_some_and(|own| own.eq_ignore_ascii_case(&person.email));
        let key = if members.contains(&person.name.to_lowercase()) {
            "wizard-invites-member"
        } else {
            has_own_address.then_some("wizard-invites-own-address")?
        };
        Some(say!(words, key, name = words.foreign(&person.name)))
    })
}

impl Summary {
    pub(super) fn of(form: &Form<'_>, new: &NewGroup, wallet: &str) -> Self {
        let (
            words,
            NewGroup {
                group,
                invitees,
                profile,
                ..
            },
        ) = (&form.req.words, new);
        let name = [words.foreign(&group.name), words.foreign(&profile.purpose)];
        let mut members = named(words, group.seats.iter().map(|seat| &seat.name));
        if !group.seats.iter().any(|seat| seat.brings(wallet)) {
            members = format!("{members}\n{}", say!(words, "wizard-without-you"));
        }
        let invited = (!invitees.is_empty()).then(|| invited(form, new));
        let lines = [
            ("field-name", Some(name.join("\n").trim_end().to_owned())),
            (
                "field-preset",
                Some(words.term("preset", form.raw("preset"))),
            ),
            ("field-members", Some(members)),
            ("field-own-email", new.founder_email.clone()),
            ("wizard-invited", invited),
            (
                "field-privacy",
                Some(words.term("privacy", profile.privacy.as_str())),
            ),
            (
                "books-currency",
                Some(profile.currency.clone()).filter(|code| !code.is_empty()),
            ),
        ];
        let lines = lines
            .into_iter()
            .filter_map(|(key, value)| Some((say!(words, key), value?)));
        Self {
            warning: duplicate_warning(form, new),
            lines: lines.collect(),
            election_rules: bylaws(words, new),
            rules: Rules::new(words, &group.charter),
            addresses: Vec::new(),
        }
    }

    /// Stands in for the table of rules.
    pub(super) fn add_voting(&mut self, words: &Words, charter: &CharterSpec) {
        let everyday = charter.procedures.last().and_then(|last| last.round());
        let voting = everyday.map(|round| {
            let (rule, time) = (words.rule(&round.rule), words.time(round.period));
            say!(words, "wizard-voting", rule = rule, time = time)
        });
        self.lines
            .extend(voting.map(|voting| (say!(words, "wizard-everyday"), voting)));
        self.lines.push((
            say!(words, "upstream"),
            words.rule(&charter.upstream.round.rule),
        ));
    }

    /// Adds a board's powers to the full rules. The election rules have a fold of their own.
    pub(super) fn add_special_rules(&mut self, words: &Words, new: &NewGroup, draft: &Complete) {
        let rules = Rulebook {
            charter: new.group.charter.clone(),
            bylaws: None,
            ..draft.rules.clone()
        };
        self.rules = Rules::in_full(words, &rules);
    }

    pub(super) fn add_officers_and_totals(&mut self, req: &RequestContext, draft: &Complete) {
        if !draft.coops.voters.is_empty() {
            let mut voters = draft.coops.voters.clone();
            voters.extend(
                draft
                    .coops
                    .has_listed_votes
                    .then(|| req.t("federation-wizard-votes")),
            );
            self.lines
                .push((req.t("federation-wizard-voters"), voters.join("\n")));
        }
        let members = &draft.members.all;
        let officers = members
            .iter()
            .filter(|member| !member.details.offices.is_empty());
        let mut lines: Vec<_> = officers
            .map(|member| officer_line(&req.words, &member.label, &member.details.offices))
            .collect();
        lines.extend(lines.is_empty().then(|| req.t("wizard-nobody")));
        self.lines
            .push((req.t("field-first-officers"), lines.join("\n")));
        let currency = req
            .words
            .denomination(draft.denom.as_deref().unwrap_or_default());
        let mut add_total = |key: &str, amount: fn(&PersonDetails) -> i64| {
            let total = members
                .iter()
                .map(|member| amount(&member.details))
                .fold(0, i64::saturating_add);
            self.lines
                .extend((total != 0).then(|| (req.t(key), req.price(total, &currency))));
        };
        add_total("col-drafted-share", |details| details.share);
        add_total("col-drafted-arrears", |details| details.owed);
    }

    pub(super) fn add_plan(&mut self, req: &RequestContext, founding: &Founding) {
        let words = &req.words;
        let heir = match founding.heir() {
            Some(heir) => {
                let group = req.model.group(heir);
                let heir = group.map_or_else(|| heir.to_owned(), |one| words.quoted(one.name()));
                say!(words, "wizard-heir", heir = heir)
            }
            None => say!(words, "no-heir"),
        };
        self.lines.push((req.t("wizard-closing"), heir));
        self.addresses = founding.in_words(words);
    }
}

/// Lists the first few names, and counts the others.
fn named<'a>(words: &Words, names: impl ExactSizeIterator<Item = &'a String>) -> String {
    let others = names.len().saturating_sub(MAX_NAMED);
    let names: Vec<_> = names
        .take(MAX_NAMED)
        .map(|name| words.foreign(name))
        .collect();
    say!(
        words,
        "wizard-named",
        names = names.join(", "),
        others = others
    )
}
