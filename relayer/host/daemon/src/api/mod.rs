//! Adds the routes of a site, its own chain and the commons to those of [`folkmoot_server`].

mod arrivals;
mod extension;
mod former_address;
mod proposals;
mod read_access;
mod routes;

pub(crate) use extension::SiteExtension;
pub use folkmoot_server::api::MAX_BODY;
pub(crate) use routes::routes;
use serde_json::Value;

/// Returns the OpenAPI document of the relayer's and the site's endpoints. The commons have their own.
pub fn openapi() -> Value {
    folkmoot_server::api::openapi(folkmoot_pages::site_api_paths)
}
