//! Reads the fields of the wizard for a group of people.

use folkmoot_api::books;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::{CharterSpec, Covers};
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::has_email;
use folkmoot_mail::public_address;
use folkmoot_presets::{Adjustment, DUES_FEDERATION, Setting, deciding, default_bylaws};
use folkmoot_rules::{Preset, Ratio};
use folkmoot_services::founding::DEFAULT_PRIVACY;
use folkmoot_services::founding::NewGroup;
use folkmoot_services::rules::JointRule;
use folkmoot_words::{Language, Words, say};
use iso_currency::Currency;

use super::own_row;
use super::people::FoundingMembers;
use super::stage::Mode;
use crate::register::{Privacy, Profile};
use crate::rules::charter::JOINT_PRESETS;
use crate::ui::{Control, Form, People};

/// The currencies that the wizard offers first.
const COMMON_CURRENCIES: [&str; 3] = ["EUR", "USD", "GBP"];

/// The value of the currency field until the founder chooses. An empty value means that the group keeps no books.
pub(super) const UNCHOSEN_CURRENCY: &str = "unchosen";

/// How a new group votes in its elections.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ElectionBallots {
    Open,
    Secret,
    Room,
}

impl ElectionBallots {
    pub(super) const ALL: [Self; 3] = [Self::Open, Self::Secret, Self::Room];

    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Secret => "secret",
            Self::Room => "room",
        }
    }
}

/// Returns every ISO 4217 currency. Metals and other codes without a smallest unit aren't money that books can count.
fn all_currencies() -> impl Iterator<Item = Currency> {
    let all = (1..1_000).filter_map(Currency::from_numeric);
    all.filter(|currency| currency.exponent().is_some())
}

/// Returns the code and the label of each currency that a bank account can have. The standard has names only in English.
pub(super) fn currencies(words: &Words) -> Vec<(&'static str, String)> {
    let mut all: Vec<_> = all_currencies()
        .filter(|currency| !currency.is_fund() && !currency.is_special())
        .collect();
    // Venezuela uses both of its codes.
    all.retain(|currency| currency.is_superseded().is_none() || *currency == Currency::VES);
    all.sort_by_key(|currency| {
        let place = COMMON_CURRENCIES
            .iter()
            .position(|code| *code == currency.code());
        (place.unwrap_or(COMMON_CURRENCIES.len()), currency.code())
    });
    let labelled = all.into_iter().map(|currency| match words.language {
        Language::English => (
            currency.code(),
            format!("{} · {}", currency.code(), currency.name()),
        ),
        Language::Spanish => (currency.code(), currency.code().to_owned()),
    });
    labelled.collect()
}

/// Returns the types of group that the wizard offers.
pub(super) fn types(mode: Mode) -> Vec<folkmoot_presets::Preset> {
    let mut all: Vec<_> = folkmoot_presets::Preset::all().collect();
    all.retain(|preset| matches!(preset, folkmoot_presets::Preset::Made(made) if !JOINT_PRESETS.contains(&made.name)));
    all.extend(mode.is_complete().then_some(DUES_FEDERATION));
    all
}

/// Reads the group and its members, and returns each person's row too. All the members of a partner in a joint venture need
/// a wallet.
pub(super) fn read(form: &mut Form<'_>, mode: Mode) -> Option<(NewGroup, FoundingMembers)> {
    let req = form.req;
    let name = form.line("name", MAX_NAME);
    let purpose = form.optional(|form| form.line("purpose", MAX_TITLE));
    let codes = all_currencies().map(|currency| currency.code());
    let currency = form.optional(|form| form.name_among("currency", codes));
    if form.raw("currency") == UNCHOSEN_CURRENCY {
        form.replace_error("currency", req.t("fault-choose-currency"));
    }
    let privacy = form.optional(|form| form.term("privacy", &Privacy::ALL, Privacy::as_str));
    let denom = currency.as_deref().map(books::denom);
    let types = types(mode).into_iter();
    let preset = form.choice(
        "preset",
        types.map(|preset| (preset, preset.name(), String::new())),
    );
    let charter = charter(
        form,
        preset,
        denom.as_ref().unwrap_or(&form.req.site.settings.denom),
    );
    let people = form.optional(|form| {
        if mode.is_partner {
            form.members().map(People::from)
        } else {
            form.people()
        }
    });
    let mut people = people.unwrap_or_default();
    let founder_email = form.optional(founder_email);
    let (own_row, question) = own_row::take(form, mode, founder_email.as_deref(), &mut people);
    let privacy = privacy.unwrap_or(DEFAULT_PRIVACY);
    // A partner is often created for other people.
    let is_needed = !people.invitees.is_empty() || privacy == Privacy::Members && !mode.is_partner;
    let seats = with_founder(form, std::mem::take(&mut people.seats), is_needed)?;
    if seats.len() > people.seat_rows.len() {
        people.seat_rows.insert(0, own_row);
    }
    let members = FoundingMembers::new(&people, question);
    let bylaws = bylaws(form, charter.as_ref());
    let has_bylaws = !mode.is_partner && preset?.has_bylaws();
    let group = NewGroup {
        bylaws: bylaws.filter(|_| has_bylaws),
        group: InstantiateMsg {
            name: name?,
            charter: charter?,
            seats,
            founded: false,
        },
        invitees: people.invitees,
        founder_email,
        profile: Profile {
            privacy,
            currency: currency.unwrap_or_default(),
            purpose: purpose.unwrap_or_default(),
            ..Profile::default()
        },
    };
    Some((group, members))
}

fn bylaws(form: &mut Form<'_>, charter: Option<&CharterSpec>) -> Option<Bylaws> {
    let ballots = form.optional(|form| {
        form.term(
            "election-ballots",
            &ElectionBallots::ALL,
            ElectionBallots::as_str,
        )
    });
    let mut bylaws = default_bylaws(charter?, "");
    if ballots == Some(ElectionBallots::Open) {
        bylaws.secret_elections = false;
    }
    Some(bylaws)
}

fn founder_email(form: &mut Form<'_>) -> Option<String> {
    let req = form.req;
    form.field("own-email", Control::Line(Vec::new()), |text| {
        let address = public_address(text).ok_or_else(|| req.t("fault-mail"))?;
        Ok(address.to_string())
    })
}

/// Puts the founder first, if they gave a name and aren't in the list. They must be a member to invite people, or to read a
/// private group.
fn with_founder(
    form: &mut Form<'_>,
    mut seats: Vec<SeatSpec>,
    is_needed: bool,
) -> Option<Vec<SeatSpec>> {
    let (words, wallet) = (&form.req.words, form.req.wallet.as_ref()?);
    let own_name = form.optional(|form| form.line("own-name", MAX_NAME));
    if seats.iter().any(|seat| is_placeholder(&seat.name)) {
        form.add_error("members", say!(words, "fault-placeholder-name"));
    }
    let is_listed = (seats.iter()).any(|seat| seat.holder.keys().contains(&wallet.key()));
    match own_name {
        Some(name) if is_placeholder(&name) => {
            form.add_error("own-name", say!(words, "fault-placeholder-name"));
        }
        Some(name) if has_email(&name) => {
            form.add_error("own-name", say!(words, "fault-email-in-name"));
        }
        Some(name) if !is_listed => seats.insert(
            0,
            SeatSpec {
                name,
                holder: Holder::person(vec![wallet.clone()]),
                standing: Standing::Core,
                weight: None,
            },
        ),
        None if form.text("members").is_empty() => {
            form.add_error("own-name", say!(words, "fault-no-members"));
        }
        None if is_needed && !is_listed => {
            form.add_error("own-name", say!(words, "fault-founder-needed"))
        }
        _ => {}
    }
    Some(seats)
}

/// Whether a name is just "Your name", in any language.
fn is_placeholder(name: &str) -> bool {
    Language::ALL.into_iter().any(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        name.eq_ignore_ascii_case(&say!(words, "field-own-name"))
    })
}

fn charter(
    form: &mut Form<'_>,
    preset: Option<folkmoot_presets::Preset>,
    denom: &str,
) -> Option<CharterSpec> {
    let words = &form.req.words;
    form.optional(|form| {
        let rule = form
            .term("rule", &Preset::ALL, Preset::as_str)
            .map(Preset::rule);
        let quorum = form
            .number("quorum", 1..=100)
            .and_then(|percent| Ratio::new(percent, 100).ok());
        let period = form.days("period");
        let bar = form.field("budget", Control::Number, |text| {
            words.parse_coin(text, denom)
        });
        let heir = form.group_by_name("heir", None);
        let joint_rule = form.term("joint-rule", &JointRule::ALL, JointRule::as_str);
        let setting = Setting {
            budget_above: bar.into_iter().collect(),
            ..Setting::default()
        };
        let mut charter = preset?.charter(&setting);
        if !setting.budget_above.is_empty()
            && !charter
                .procedures
                .iter()
                .any(|one| matches!(one.covers, Covers::SpendsAbove(_)))
        {
            form.add_error("budget", say!(words, "fault-no-budget"));
        }
        for procedure in &mut charter.procedures {
            let is_everyday = matches!(procedure.covers, Covers::Everything {});
            Adjustment {
                rule: rule.filter(|_| is_everyday),
                quorum,
                period,
            }
            .apply(deciding(procedure)?);
        }
        if let Some(joint_rule) = joint_rule {
            joint_rule.apply(&mut charter);
        }
        Adjustment {
            quorum,
            ..Adjustment::default()
        }
        .apply(&mut charter.upstream.round);
        charter.heir = heir;
        Some(charter)
    })
}
