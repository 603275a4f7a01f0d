//! The wizard for a joint venture: a group whose members are groups.

use std::collections::BTreeSet;

use askama::Template;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_presets::{Setting, deciding};
use folkmoot_rules::{Seconds, check_period};
use folkmoot_services::founding::DEFAULT_PRIVACY;
use folkmoot_words::say;

use super::GroupChooser;
use super::partner::{DAY, Partner};
use crate::register::Privacy;
use crate::request::{Answer, Reply, RequestContext};
use crate::rules::charter::{JOINT_PRESETS, preset};
use crate::ui::{Avatar, Form, Live, Page, Text};

/// The partners' keys are appended, separated by dots.
const PATH: &str = "/found/joint?with=";

#[derive(Template)]
#[template(path = "screens/new_joint_venture.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    /// Each partner's avatar, name, time to decide, and the link that removes it.
    partners: Vec<(Avatar, [Text; 3])>,
    chooser: GroupChooser<'a>,
    /// The form for the venture's rules, and whether its times fit. It appears once there are two partners.
    venture: Option<(Form<'a>, Live)>,
}

pub(crate) async fn joint(req: &RequestContext) -> Reply {
    if needs_links(req) {
        return Ok(Answer::redirect("/ventures/new"));
    }
    let (words, mut page) = (&req.words, Page::named(req, "found-joint"));
    let Some(_) = super::founder(&mut page).await? else {
        return page.finish();
    };
    let chosen: BTreeSet<&str> = req.query_param("with").split_terminator('.').collect();
    let mut partners = Vec::new();
    for key in &chosen {
        partners.extend(Partner::find(req, key).await?);
    }
    let is_whole = partners.len() == chosen.len();
    if !is_whole {
        page.warning(say!(words, "partner-gone"));
    }
    // Sort by address, because tokens are random and the order of seats affects the venture's address.
    partners.sort_by(|one, other| one.address.cmp(&other.address));
    partners.dedup_by(|one, other| one.address == other.address);
    let without = |other: &str| {
        let kept = partners
            .iter()
            .map(|group| group.key)
            .filter(|address| *address != other);
        kept.fold(PATH.to_owned(), |path, address| format!("{path}{address}."))
    };
    let row = |group: &Partner<'_>| {
        let remove = req.link("take-out", without(group.key));
        [group.shown(req), words.time(group.lead_time).into(), remove]
    };
    page.export("partners", ["group", "lead-time", "what"], &partners, row);
    let mut screen = Screen {
        req,
        partners: (partners.iter())
            .map(|one| (Avatar::group(&one.name), row(one)))
            .collect(),
        chooser: super::choose_or_found(&mut page, "", &without("")),
        venture: None,
    };
    if !is_whole || partners.len() < 2 {
        page.screen(&screen);
        return page.finish();
    }
    let mut form = Form::new(req, "plan");
    form.is_checked_live = true;
    let (group, verdict) = read(&mut form, &partners);
    // Its members are groups, whose names no level hides.
    form.preset("privacy", DEFAULT_PRIVACY.as_str());
    let levels = [Privacy::Members, Privacy::Public];
    let privacy = form.optional(|form| form.term("privacy", &levels, Privacy::as_str));
    if let Some(group) = form.submitted(group) {
        let privacy = privacy.unwrap_or(DEFAULT_PRIVACY);
        let new: Vec<_> = partners
            .iter()
            .filter_map(|one| one.planned.as_ref())
            .collect();
        page.attempt(super::plan(req, group, privacy, &new).await);
    }
    page.check(&form);
    screen.venture = Some((form, page.live_region(None, &verdict)));
    page.screen(&screen);
    page.finish()
}

/// Whether a member who has just arrived needs the other way to form a venture. This wizard is for founders, lists only
/// the groups that they can read, and starts no books.
pub(super) fn needs_links(req: &RequestContext) -> bool {
    let Some(wallet) = req
        .signed_in()
        .filter(|_| req.query.is_empty() && req.posted.is_empty())
    else {
        return false;
    };
    req.seats().iter().any(|(group, _)| {
        !req.site.may_found(wallet)
            || req.books_denom(group).is_some()
            || req.profile(group).privacy == Privacy::Members
    })
}

/// Reads the form. Also returns a message that says whether the voting period is long enough.
fn read(form: &mut Form<'_>, partners: &[Partner<'_>]) -> (Option<InstantiateMsg>, Text) {
    let (words, usual) = (&form.req.words, Setting::default().relay_buffer);
    let lead = partners
        .iter()
        .map(|group| group.lead_time)
        .max()
        .unwrap_or(Seconds::ZERO);
    form.preset("preset", JOINT_PRESETS[0]);
    form.preset("buffer", usual.0 / DAY);
    form.preset("period", lead.saturating_add(usual).0 / DAY);
    let (name, preset) = (
        form.line("name", MAX_NAME),
        preset(form, |name| JOINT_PRESETS.contains(&name)),
    );
    let heir = form.optional(|form| {
        form.address(
            "heir",
            partners
                .iter()
                .map(|group| (group.address.as_str(), group.name.as_str())),
        )
    });
    let Some((period, buffer)) = form.days("period").zip(form.days("buffer")) else {
        return (None, form.req.say("hint-buffer"));
    };
    let fits = check_period(period, lead, buffer).is_ok();
    let [needed, lead_said, buffer_said] =
        [lead.saturating_add(buffer), lead, buffer].map(|time| words.time(time));
    let verdict = say!(
        words,
        if fits { "times-fit" } else { "times-too-short" },
        needed = needed,
        lead = lead_said,
        buffer = buffer_said
    );
    if !fits {
        form.add_error("period", verdict.clone());
    }
    let seats = partners.iter().map(|group| SeatSpec {
        name: group.name.clone(),
        holder: Holder::Group {
            address: group.address.clone(),
            lead_time: group.lead_time,
        },
        standing: Standing::Core,
        weight: None,
    });
    let group = name.zip(preset).map(|(name, preset)| {
        let mut charter = preset.charter(&Setting {
            max_lead_time: Some(lead),
            relay_buffer: buffer,
            ..Setting::default()
        });
        charter
            .procedures
            .iter_mut()
            .filter_map(deciding)
            .for_each(|round| round.period = period);
        charter.heir = heir;
        InstantiateMsg {
            name,
            charter,
            seats: seats.collect(),
            founded: false,
        }
    });
    let style = if fits { "success" } else { "warning" };
    (group, Text::from(verdict).styled(style))
}
