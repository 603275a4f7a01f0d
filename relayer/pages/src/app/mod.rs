//! The top of the web app: routes requests to the features, and writes their responses.

mod extract;
mod form_sealer;
mod former_address;
mod gallery;
mod respond;
mod routes;
