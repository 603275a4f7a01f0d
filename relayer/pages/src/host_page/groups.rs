//! A group as the host sees it, and the page on which the host suspends it or deletes its data.

use askama::Template;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_input::clean;
use folkmoot_journal::Group;
use folkmoot_services::file_store::quota::{MAX_QUOTA_MEGABYTES, MEGABYTE};
use folkmoot_services::group_names::host_of;
use folkmoot_services::hosting::{Admin, GroupState, HostedGroup};
use folkmoot_services::oversight::overseen_by;
use folkmoot_words::say;

use super::access::admit;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Reply, RequestContext};
use crate::ui::sizes::describe_usage;
use crate::ui::{Avatar, Chip, Form, Page, Tone};

pub(super) struct GroupRow {
    pub(super) avatar: Avatar,
    pub(super) name: String,
    pub(super) details: String,
    /// `None` while the group is active and has room.
    pub(super) state: Option<Chip>,
    pub(super) path: String,
}

impl GroupRow {
    pub(super) fn new(req: &RequestContext, group: &HostedGroup) -> Self {
        let on_chain = req.chain.group(&group.address);
        let members = on_chain.map(|one| req.size_of(one)).unwrap_or_default();
        let mut details = format!("{members} · {}", req.words.size(group.bytes));
        if let Some(remote) = on_chain.and_then(Group::remote) {
            let site = req.words.foreign(host_of(&remote.site));
            let note = say!(req.words, "host-group-is-copy", site = site);
            details = format!("{note} · {details}");
        }
        let state = match group.state {
            GroupState::Active => group.files.is_nearly_full().then(|| req.t("storage-chip")),
            GroupState::Suspended => Some(req.t("host-group-suspended")),
            GroupState::Dropped => Some(req.t("host-group-dropped")),
        };
        Self {
            avatar: Avatar::group(&group.name),
            name: req.words.foreign(&group.name),
            details,
            state: state.map(|label| Chip::new(label, Tone::Warn)),
            path: format!("{}/groups/{}", paths::HOST, group.address),
        }
    }
}

#[derive(Template)]
#[template(path = "screens/host_group.html")]
struct Screen<'v> {
    req: &'v RequestContext,
    row: GroupRow,
    address: &'v str,
    state: GroupState,
    /// Says whose payments nobody could review.
    unreviewed: Option<String>,
    usage: String,
    quota: Form<'v>,
    suspend: Form<'v>,
    lift: Form<'v>,
    delete: Form<'v>,
}

fn unreviewed(req: &RequestContext, address: &str) -> Option<String> {
    let teams = overseen_by(&req.chain, req.chain.group(address)?);
    let names = teams.iter().map(|team| req.words.foreign(team.name()));
    let names = req.words.list(names);
    (!teams.is_empty()).then(|| say!(req.words, "host-suspension-reviews", groups = names))
}

pub(crate) async fn manage(req: &RequestContext) -> Reply {
    let mut page = Page::named(req, "host");
    if !admit(&mut page).await? {
        return page.finish();
    }
    let admin = Admin::signed_in(req.services()).await?;
    let address = req.segment("address");
    let mut groups = admin.groups().await?.into_iter();
    let group = groups.find(|group| group.address == address);
    let group = group.ok_or_else(|| Refusal::missing("group-not-followed"))?;
    let row = GroupRow::new(req, &group);
    page.title.clone_from(&row.name);

    let mut quota = Form::new(req, "set-quota");
    quota.preset("quota-megabytes", group.files.quota_bytes / MEGABYTE);
    let megabytes = quota.number("quota-megabytes", 1..=MAX_QUOTA_MEGABYTES);
    page.check(&quota);
    if let Some(megabytes) = quota.submitted(megabytes) {
        let changed = admin.set_quota(address, megabytes).await;
        req.site.check_storage().await;
        page.redirect_after(changed.map(|_| row.path.clone()));
    }
    let suspend = Form::new(req, "suspend-group");
    if suspend.is_sent() {
        page.redirect_after(admin.suspend(address).await.map(|()| row.path.clone()));
    }
    let lift = Form::new(req, "lift-suspension");
    if lift.is_sent() {
        let lifted = admin.lift_suspension(address).await;
        page.redirect_after(lifted.map(|()| row.path.clone()));
    }
    let mut delete = Form::new(req, "delete-group-data");
    let typed = delete.line("confirm-group", MAX_NAME);
    if typed.as_deref() != Some(clean(&group.name).trim()) {
        delete.add_error("confirm-group", req.t("fault-confirm-group"));
    }
    page.check(&delete);
    if delete.submitted(typed).is_some() {
        let deleted = admin.delete_data(address).await;
        page.redirect_after(deleted.map(|()| format!("{}?deleted=yes", row.path)));
    }
    if req.posted.is_empty() && !req.query_param("deleted").is_empty() {
        page.success(req.t("host-data-deleted"));
    }
    page.screen(&Screen {
        req,
        row,
        address,
        state: group.state,
        unreviewed: unreviewed(req, address),
        usage: describe_usage(&req.words, group.files),
        quota,
        suspend,
        lift,
        delete,
    });
    page.finish()
}
