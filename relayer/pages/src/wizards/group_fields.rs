//! Reads the fields of the wizard for a group of people.

use folkmoot_api::charter::{CharterSpec, Covers};
use folkmoot_api::limits::{MAX_NAME, MAX_TITLE};
use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::has_email;
use folkmoot_presets::{Adjustment, Setting, deciding};
use folkmoot_rules::{Preset, Ratio};
use folkmoot_words::{Language, Words, say};

use crate::forms::{JOINT_PRESETS, preset};
use crate::ui::{Control, Form};

/// Reads the fields of every step. With `skips_summary`, notices about the list of members count as errors until they are
/// confirmed.
pub(super) fn read(form: &mut Form<'_>, skips_summary: bool) -> Option<InstantiateMsg> {
    let name = form.line("name", MAX_NAME);
    form.optional(|form| form.line("purpose", MAX_TITLE));
    let (charter, seats) = (charter(form), seats(form, skips_summary));
    Some(InstantiateMsg {
        name: name?,
        charter: charter?,
        seats: seats?,
        founded: false,
    })
}

/// Returns the listed members. The founder comes first if they gave a name and aren't in the list.
fn seats(form: &mut Form<'_>, skips_summary: bool) -> Option<Vec<SeatSpec>> {
    let (words, wallet) = (&form.req.words, form.req.wallet.as_ref()?);
    let own_name = form.optional(|form| form.line("own-name", MAX_NAME));
    let listed = form.optional(|form| match skips_summary {
        true => form.confirmed_members(),
        false => form.members(),
    });
    let mut seats = listed.unwrap_or_default();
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

fn charter(form: &mut Form<'_>) -> Option<CharterSpec> {
    let (words, denom) = (&form.req.words, &form.req.site.settings.denom);
    let preset = preset(form, |name| !JOINT_PRESETS.contains(&name));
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
        let heir = form.address("heir", std::iter::empty());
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
        Adjustment {
            quorum,
            ..Adjustment::default()
        }
        .apply(&mut charter.upstream.round);
        charter.heir = heir;
        Some(charter)
    })
}
