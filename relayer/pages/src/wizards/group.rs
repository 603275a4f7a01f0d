//! The wizard for a group of people.

use folkmoot_api::charter::Covers;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::InstantiateMsg;
use folkmoot_presets::{Adjustment, Setting, deciding};
use folkmoot_rules::{Preset, Ratio};
use folkmoot_words::say;

use super::partner;
use crate::forms::{JOINT_PRESETS, preset};
use crate::request::{Reply, RequestContext};
use crate::ui::{Control, Form, Page};

pub(crate) async fn group(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "found-group");
    let Some(wallet) = super::founder(&mut page).await? else {
        return page.finish();
    };
    let is_partner = req.query_param("back").starts_with("/found/");
    let mut form = Form::new(req, if is_partner { "add-partner" } else { "plan" }).prefilled();
    let group = read(&mut form, wallet, is_partner);
    if let Some(group) = form.submitted(group) {
        page.attempt(match is_partner {
            true => partner::add(req, wallet, group).await,
            false => super::plan(req, wallet, group, &[]).await,
        });
    }
    page.form(form);
    page.finish()
}

fn read(form: &mut Form<'_>, wallet: &str, is_partner: bool) -> Option<InstantiateMsg> {
    let (words, denom) = (&form.req.words, &form.req.site.settings.denom);
    form.preset("members", say!(words, "own-row", wallet = wallet));
    let (name, preset, seats) = (
        form.line("name", MAX_NAME),
        preset(form, |name| !JOINT_PRESETS.contains(&name)),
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
        Some(InstantiateMsg {
            name: name?,
            charter,
            seats: seats?,
            founded: false,
        })
    })
}
