//! The partner groups that a wizard combines.

use std::sync::Arc;

use folkmoot_api::msg::InstantiateMsg;
use folkmoot_founding::Founding;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::request::{Answer, Reply, RequestContext};
use crate::ui::Text;

pub(super) const DAY: u64 = Seconds::days(1).0;

/// An existing group, or one that will be created with the others.
pub(super) struct Partner<'v> {
    /// The group's address, or the token of its plan.
    pub(super) key: &'v str,
    pub(super) address: String,
    pub(super) name: String,
    /// Rounded up to whole days.
    pub(super) lead_time: Seconds,
    pub(super) planned: Option<Arc<Founding>>,
}

impl<'v> Partner<'v> {
    pub(super) fn of(req: &RequestContext, key: &'v str) -> Option<Self> {
        let planned = req.site.planned.get(key, req.clock());
        let (address, name, lead) = match &planned {
            Some(new) => (
                new.address().ok()?,
                new.group.name.clone(),
                new.group.charter.lead_time(),
            ),
            None => {
                let group = req.model.group(key)?;
                (
                    key.to_owned(),
                    group.name().to_owned(),
                    group.state.about.group.lead_time,
                )
            }
        };
        Some(Self {
            key,
            address,
            name,
            lead_time: Seconds(lead.0.next_multiple_of(DAY)),
            planned,
        })
    }

    pub(super) fn shown(&self, req: &RequestContext) -> Text {
        match self.planned {
            Some(_) => {
                Text::from(req.words.foreign(&self.name)).noted(say!(req.words, "founded-with-it"))
            }
            None => req.group_link(&self.address),
        }
    }
}

/// Saves a new partner for the final plan. Nothing is created yet.
pub(super) async fn add(req: &RequestContext, wallet: &str, group: InstantiateMsg) -> Reply {
    let new = super::founding(req, wallet, group).await?;
    // The salt contains the whole group as JSON, so it approximates the size.
    let bytes = 2 * new.salt.len();
    let key = req
        .site
        .planned
        .put(Arc::new(new), bytes, req.from, req.clock());
    Ok(Answer::redirect(format!(
        "{}{key}",
        req.query_param("back")
    )))
}
