//! The top of the web app: opens it, routes requests to the features, and connects it to the relayer.

mod assembly;
mod attachments;
mod extract;
pub(crate) mod form_sealer;
mod former_address;
mod gallery;
mod new_groups;
mod order_check;
mod partner_checks;
mod respond;
pub(crate) mod restores;
mod routes;
mod suspension;
