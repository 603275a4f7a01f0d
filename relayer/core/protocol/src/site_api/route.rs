//! The description of a route that the server, the OpenAPI document and the command line share.

use std::marker::PhantomData;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A route that takes `I` as its JSON body or its query, and responds with `O`.
pub struct Route<I, O> {
    pub info: RouteInfo,
    bodies: PhantomData<fn(I) -> O>,
}

#[derive(Debug, Clone, Copy)]
pub struct RouteInfo {
    pub method: Method,
    /// Has its parameters in braces, such as `/api/v1/groups/{group}/books`.
    pub path: &'static str,
    /// OpenAPI's `operationId`. Generated clients name their methods after it, so it can never change.
    pub id: &'static str,
    pub summary: &'static str,
    pub is_public: bool,
    pub is_large: bool,
    /// Whether a script's token is refused, whatever it may do elsewhere.
    pub needs_session: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Method {
    Get,
    Post,
}

/// An empty object.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub struct Done {}

impl<I, O> Route<I, O> {
    /// Describes a route that changes nothing. The fields of `I` are its query parameters.
    pub const fn get(path: &'static str, id: &'static str, summary: &'static str) -> Self {
        let mut route = Self::post(path, id, summary);
        route.info.method = Method::Get;
        route
    }

    pub const fn post(path: &'static str, id: &'static str, summary: &'static str) -> Self {
        let info = RouteInfo {
            method: Method::Post,
            path,
            id,
            summary,
            is_public: false,
            is_large: false,
            needs_session: false,
        };
        Self {
            info,
            bodies: PhantomData,
        }
    }

    /// Lets callers use the route without signing in.
    pub const fn public(mut self) -> Self {
        self.info.is_public = true;
        self
    }

    /// Refuses a script's token, for a route that erases data or grants access.
    pub const fn session_only(mut self) -> Self {
        self.info.needs_session = true;
        self
    }

    /// Lets members and founders send a body that is large enough for a file.
    pub const fn large(mut self) -> Self {
        self.info.is_large = true;
        self
    }
}

impl RouteInfo {
    /// Returns the names of the path's parameters, in order.
    pub fn parameters(&self) -> impl Iterator<Item = &'static str> {
        let segments = self.path.split('/');
        segments.filter_map(|segment| segment.strip_prefix('{')?.strip_suffix('}'))
    }

    /// Returns the path's segments, unescaped, with `values` in place of its parameters.
    pub fn segments<'a>(&self, values: &[&'a str]) -> Vec<&'a str> {
        let mut values = values.iter().copied();
        let fill = |segment: &'static str| {
            if segment.starts_with('{') {
                values.next().unwrap_or_default()
            } else {
                segment
            }
        };
        self.path.split('/').skip(1).map(fill).collect()
    }
}
