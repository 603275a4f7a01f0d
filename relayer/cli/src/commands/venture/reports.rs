//! Prints plans and invitations.

use folkmoot_protocol::site_api::ventures::{
    PartnerInvitation, PartnerState, PlanStage, VenturePlan,
};

use crate::display::{self, line};
use crate::local_links;
use crate::output::Report;

impl Report for VenturePlan {
    fn words(&self) -> String {
        let words = display::locale();
        let stage = words.term("forming-stage", self.stage.as_str());
        let mut lines = vec![format!(
            "{} (plan {}): {stage}",
            line(&self.name),
            line(&self.id)
        )];
        lines.extend(self.terms.iter().map(|term| format!("  {}", line(term))));
        for partner in &self.partners {
            let address = partner
                .site
                .as_ref()
                .or(partner.group.as_ref())
                .map(|address| format!(" ({})", line(address)));
            let state = words.term("forming-state", partner.state.as_str());
            lines.push(format!(
                "Partner {}, {}{}: {state}",
                partner.partner,
                line(&partner.name),
                address.unwrap_or_default()
            ));
            if let Some(code) = &partner.fingerprint {
                let code = line(code);
                lines.push(format!(
                    "  Before you propose, check that their site shows the same code: {code}"
                ));
            }
        }
        lines.extend(
            self.links
                .first()
                .and_then(|link| local_links::warning(&link.link)),
        );
        for link in &self.links {
            lines.push(format!(
                "Send this link to {}. It is shown only now, and works once until {}:\n  {}",
                line(&link.name),
                display::instant(link.expires),
                line(&link.link)
            ));
        }
        let is_due = self
            .partners
            .iter()
            .any(|partner| partner.state == PartnerState::ToPropose);
        if is_due && self.stage == PlanStage::Voting {
            lines.push(format!(
                "Next: folkmoot venture propose GROUP {}",
                line(&self.id)
            ));
        }
        lines.join("\n")
    }
}

impl Report for PartnerInvitation {
    fn words(&self) -> String {
        let site = self.site.as_ref().map(|site| format!(" on {}", line(site)));
        let mut lines = vec![format!(
            "Group {}{} invites you to {}:",
            line(&self.inviter),
            site.unwrap_or_default(),
            line(&self.name)
        )];
        lines.extend(self.terms.iter().map(|term| format!("  {}", line(term))));
        lines.push(format!(
            "The link works once, until {}.",
            display::instant(self.expires)
        ));
        lines.join("\n")
    }
}
