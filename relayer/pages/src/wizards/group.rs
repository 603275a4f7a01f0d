//! The wizard for a group of people.

use folkmoot_api::charter::Covers;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_presets::{Adjustment, Setting, deciding};
use folkmoot_rules::{Preset, Ratio};
use folkmoot_words::say;

use super::joint::PRESETS;
use super::partner;
use crate::acts::preset;
use crate::respond::Reply;
use crate::ui::{Control, Form, Page};
use crate::visit::Visit;

pub(crate) async fn group(visit: &Visit) -> Reply {
    let mut page = Page::named(visit, "found-group");
    let Some(wallet) = super::founder(&mut page)? else {
        return page.done();
    };
    let is_partner = visit.asked("back").starts_with("/found/");
    let mut form = Form::new(visit, if is_partner { "add-partner" } else { "plan" }).linked();
    let group = read(&mut form, wallet, is_partner);
    if let Some(group) = form.taken(group) {
        page.attempt(match is_partner {
            true => partner::add(visit, wallet, group).await,
            false => super::plan(visit, wallet, group, &[]).await,
        });
    }
    page.form(form);
    page.done()
}

fn read(form: &mut Form<'_>, wallet: &str, is_partner: bool) -> Option<InstantiateMsg> {
    let (words, denom) = (&form.visit.words, &form.visit.site.settings.denom);
    form.preset("members", say!(words, "own-row", wallet = wallet));
    let (name, preset, seats) = (
        form.line("name", MAX_NAME),
        preset(form, |name| !PRESETS.contains(&name)),
        if is_partner {
            form.confirmed_members()
        } else {
            form.members()
        },
    );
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
            form.fault("budget", say!(words, "fault-no-budget"));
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
        Some(InstantiateMsg {
            name: name?,
            charter,
            seats: seats?,
            founded: false,
        })
    })
}
