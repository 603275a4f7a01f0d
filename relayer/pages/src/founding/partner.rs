//! The partner groups that a wizard combines.

use folkmoot_rules::Seconds;
use folkmoot_services::founding::Planned;
use folkmoot_words::say;

use crate::error::Refusal;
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
    pub(super) planned: Option<Planned>,
}

impl<'v> Partner<'v> {
    /// Returns `None` if there is no such group, or its plan has expired.
    pub(super) async fn find(req: &RequestContext, key: &'v str) -> Result<Option<Self>, Refusal> {
        let planned = match req.model.group(key) {
            Some(_) => None,
            None => req.site.tokens.get(key, req.clock()).await?,
        };
        Ok(Self::new(req, key, planned))
    }

    fn new(req: &RequestContext, key: &'v str, planned: Option<Planned>) -> Option<Self> {
        let (address, name, lead) = match &planned {
            Some(new) => (
                new.address().ok()?,
                new.founding.group.name.clone(),
                new.founding.group.charter.lead_time(),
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
pub(super) async fn add(req: &RequestContext, new: &Planned) -> Reply {
    let key = req.store(new).await?;
    Ok(Answer::redirect(format!(
        "{}{key}",
        req.query_param("back")
    )))
}
