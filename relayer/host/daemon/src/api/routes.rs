//! The router for the public address.

use std::sync::Arc;

use axum::Router;
use axum::middleware::{from_fn, from_fn_with_state};
use folkmoot_pages::{Pages, site_api_routes};
use folkmoot_server::api::{Api, MAX_BODY, cors, logged, no_such_method};

use super::proposals::{allow_any_origin, list_without_site};
use super::read_access::{Guard, guard_intake, identify_for_chain};
use super::{arrivals, former_address};
use crate::relay::Hosting;

/// Private data and the web app get no CORS headers, and their URLs aren't logged.
pub(crate) fn routes(api: &Api, pages: Option<Pages>, hosting: Option<Hosting>) -> Router {
    let Some(pages) = pages else {
        return without_site(api);
    };
    let relayer = match &hosting {
        Some(hosting) => with_own_chain(api, &pages, hosting.routes.clone()),
        None => api.routes(|routes| routes),
    };
    let commons = pages.site.network().map(|hub| {
        let routes = folkmoot_gateway::routes(hub, |routes, bytes| {
            let routes = routes.method_not_allowed_fallback(no_such_method);
            api.limit(routes, bytes.unwrap_or(MAX_BODY))
        });
        logged(routes.layer(cors()))
    });
    let all = relayer
        .merge(commons.unwrap_or_default())
        .merge(private(api, Some(pages.clone()), |routes| routes))
        .layer(from_fn_with_state(pages.clone(), former_address::redirect))
        .fallback_service(pages.routes(|routes| api.limit(routes, MAX_BODY)));
    match &hosting {
        Some(hosting) => all.layer(from_fn_with_state(
            Arc::clone(&hosting.host),
            arrivals::note,
        )),
        None => all,
    }
}

/// Of the routes for private data, only the list of proposals has an answer.
fn without_site(api: &Api) -> Router {
    let private = private(api, None, |routes| {
        let list = from_fn_with_state(api.intake.clone(), list_without_site);
        api.guard_followed_site(routes.route_layer(list))
    });
    let relayer = api.routes(|routes| routes);
    relayer.merge(private).fallback_service(api.not_found())
}

/// The chain and the relayer show a group's data only to those who may read its pages.
fn with_own_chain(api: &Api, pages: &Pages, chain: Router) -> Router {
    let guard = Guard {
        pages: pages.clone(),
        context: api.context.clone(),
    };
    let relayer = api.routes(|routes| routes.route_layer(from_fn_with_state(guard, guard_intake)));
    let chain = chain.layer(from_fn_with_state(pages.clone(), identify_for_chain));
    relayer.merge(logged(api.limit_chain(chain)))
}

/// `wrap` adds layers inside the limits.
fn private(api: &Api, pages: Option<Pages>, wrap: impl FnOnce(Router) -> Router) -> Router {
    site_api_routes(pages, |routes| {
        let routes = wrap(routes.method_not_allowed_fallback(no_such_method));
        api.limit(routes, MAX_BODY)
            .route_layer(from_fn(allow_any_origin))
    })
}
