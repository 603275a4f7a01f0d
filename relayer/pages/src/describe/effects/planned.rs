//! Names partners on other sites in a proposal that hasn't been opened yet.

use folkmoot_services::ventures::PlannedPartner;

use super::Effects;

impl Effects<'_> {
    /// Replaces each partner's address with its name, and adds a line with its site. The exact action keeps the address.
    pub(crate) fn name_partners(&mut self, partners: &[PlannedPartner]) {
        for action in &mut self.actions {
            for partner in partners {
                if action.summary.contains(&partner.address) {
                    let named = action.summary.replace(&partner.address, &partner.name);
                    let exact = std::mem::replace(&mut action.summary, named);
                    action.exact.get_or_insert(exact);
                    action.details.push(partner.label.clone().into());
                }
            }
        }
    }
}
