//! Ready-made proposals that move a group on a network to this release's contract and ballot box.

use std::time::Duration;

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_journal::{Group, Proposal};
use folkmoot_protocol::reader::is_earlier_contract;

use crate::error::Refusal;
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Buttons, Notice, Page};

/// A group's pages come from the journal, and must not wait long for a node that is down.
const NODE_TIMEOUT: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Update {
    Contract,
    BallotBox,
}

impl Update {
    const ALL: [Self; 2] = [Self::Contract, Self::BallotBox];

    pub(crate) fn of_kind(kind: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|update| update.kind() == kind)
    }

    /// The form's name in the URL, and the end of the keys of its messages.
    fn kind(self) -> &'static str {
        match self {
            Self::Contract => "software-update",
            Self::BallotBox => "new-ballot-box",
        }
    }

    pub(crate) async fn is_available(
        self,
        req: &RequestContext,
        group: &Group,
    ) -> Result<bool, Refusal> {
        let site = &req.site;
        Ok(match (self, bylaws(group)) {
            (Self::Contract, _) => {
                is_earlier_contract(&group.state.about.group.contract)
                    && site.code.upgrades_by_vote().await?
            }
            (Self::BallotBox, Some(bylaws)) => {
                site.code.upgrades_by_vote().await?
                    && site.boxes.is_earlier(&bylaws.ballot_box).await?
            }
            (Self::BallotBox, None) => false,
        })
    }

    /// Explains what the update interrupts in this group, if anything.
    pub(crate) fn caution(self, req: &RequestContext, group: &Group) -> Option<String> {
        let about = &group.state.about;
        let applies = match self {
            Self::Contract => {
                about.group.group_electorate.seats > 0
                    || !about.uplinks.is_empty()
                    || !about.subgroups.is_empty()
            }
            Self::BallotBox => group.bylaws().is_some_and(|state| state.tellers.is_some()),
        };
        applies.then(|| req.words.term("caution", self.kind()))
    }

    /// Adds the action to a valid form. This may upload a contract at the host's expense.
    pub(crate) async fn complete(
        self,
        page: &mut Page<'_>,
        group: &Group,
        mut spec: ProposalSpec,
    ) -> Option<ProposalSpec> {
        match self.action(page.req, group).await {
            Ok(action) => {
                spec.actions = vec![action];
                Some(spec)
            }
            Err(refusal) => {
                tracing::warn!(
                    update = self.kind(),
                    reason = refusal.detail.as_str(),
                    "a contract couldn't be uploaded"
                );
                page.refusal(&Refusal::conflict("update-not-installed"));
                None
            }
        }
    }

    async fn action(self, req: &RequestContext, group: &Group) -> Result<Action, Refusal> {
        Ok(match self {
            Self::Contract => Action::Upgrade {
                code_id: Box::pin(req.site.code.ensure()).await?,
            },
            Self::BallotBox => {
                let old = bylaws(group).ok_or_else(|| Refusal::missing("no-such-path"))?;
                let ballot_box = Box::pin(req.site.boxes.ensure_current()).await?;
                Action::AdoptBylaws(Box::new(Bylaws {
                    ballot_box,
                    ..old.clone()
                }))
            }
        })
    }

    fn is_made_by(self, action: &Action, group: &Group) -> bool {
        match (self, action) {
            (Self::Contract, Action::Upgrade { .. }) => true,
            (Self::BallotBox, Action::AdoptBylaws(new)) => {
                bylaws(group).is_some_and(|old| old.ballot_box != new.ballot_box)
            }
            _ => false,
        }
    }
}

fn bylaws(group: &Group) -> Option<&Bylaws> {
    group.bylaws()?.bylaws.as_ref()
}

/// Whether the chain can run other contracts than this release's. False too if its node doesn't answer in time.
pub(crate) async fn runs_other_code(req: &RequestContext) -> bool {
    let answer = tokio::time::timeout(NODE_TIMEOUT, req.site.code.upgrades_by_vote()).await;
    matches!(answer, Ok(Ok(true)))
}

/// Shows each update that the group lacks, with a link to its form or to the proposal that is under way.
pub(crate) async fn offer(page: &mut Page<'_>, group: &Group) {
    let req = page.req;
    for update in Update::ALL {
        let is_available =
            tokio::time::timeout(NODE_TIMEOUT, update.is_available(req, group)).await;
        if !matches!(is_available, Ok(Ok(true))) {
            continue;
        }
        let pending = group.unfinished().rfind(|proposal| {
            let mut actions = proposal.content.actions.iter();
            actions.any(|action| update.is_made_by(action, group))
        });
        let link = match pending {
            Some(proposal) => req.link(
                "see-open-proposal",
                paths::proposal(group.address(), proposal.view.proposal),
            ),
            None => req.propose_link(group, update.kind(), &[]),
        };
        let text = req.words.term("available", update.kind());
        page.notice(Notice::Warning(text, Buttons::new([link])));
    }
}

/// Warns voters of an upgrade to anything but this release's contract. Any member can call a proposal an update.
pub(crate) async fn warn_of_other_code(page: &mut Page<'_>, group: &Group, proposal: &Proposal) {
    let req = page.req;
    if proposal.until().is_none() {
        return;
    }
    let content = req
        .model
        .content(group, proposal)
        .map_or(&proposal.content, |(_, content)| content);
    for action in &content.actions {
        let Action::Upgrade { code_id } = action else {
            continue;
        };
        let is_current = req.site.code.is_current(*code_id);
        match tokio::time::timeout(NODE_TIMEOUT, is_current).await {
            Ok(Ok(true)) => {}
            Ok(Ok(false)) => page.warning(req.t("code-not-standard")),
            _ => page.warning(req.t("code-unchecked")),
        }
    }
}
