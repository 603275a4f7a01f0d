//! Keeps a planned group between the steps of a wizard.

use folkmoot_rules::Seconds;
pub(super) use folkmoot_services::founding::Planned;

use crate::token::Expiring;

impl Expiring for Planned {
    const KIND: &'static str = "planned-group";
    const LIFETIME: Seconds = Seconds::days(1);
}
