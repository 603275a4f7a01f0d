//! Adds a site's part to the relayer's forms, probes, metrics and OpenAPI document.

use std::fmt;
use std::sync::{Arc, LazyLock};

use async_trait::async_trait;
use axum::response::Response;
use folkmoot_hub::Hub;
use folkmoot_pages::Pages;
use folkmoot_protocol::intake::Problem;
use folkmoot_server::{Extension, FillForm, FormRequest};
use folkmoot_services::health::{Checks, Level, Report};
use folkmoot_words::Words;

pub(crate) struct SiteExtension {
    /// A relayer without the web app still has health checks, and the whole OpenAPI document.
    pub(crate) pages: Option<Pages>,
    pub(crate) checks: Checks,
}

impl SiteExtension {
    fn network(&self) -> Option<&Arc<Hub>> {
        self.pages.as_ref()?.site.network()
    }
}

#[async_trait]
impl Extension for SiteExtension {
    async fn form<'a>(
        &'a self,
        request: FormRequest<'a>,
        fill: FillForm<'a>,
    ) -> Result<Response, Problem> {
        match &self.pages {
            Some(pages) => pages.seal_form(request, fill).await,
            None => fill(request.act).await,
        }
    }

    fn check_levels(&self) -> Vec<(&'static str, Level)> {
        let checks = self.checks.list().into_iter();
        checks.map(|check| (check.name, check.level)).collect()
    }

    fn check_reports(&self) -> Vec<Report> {
        let (checks, words) = (self.checks.list(), Words::default());
        checks.iter().map(|check| check.report(&words)).collect()
    }

    fn unready_parts(&self) -> Vec<String> {
        let pages = self.pages.as_ref();
        let of_pages = pages.and_then(|pages| pages.site.indexer.unfinished());
        let of_commons = self.network().and_then(|hub| hub.check_ready().err());
        let of_commons = of_commons.map(|refusal| refusal.to_string());
        of_pages.into_iter().chain(of_commons).collect()
    }

    fn metrics(&self) -> Result<String, fmt::Error> {
        self.network()
            .map_or_else(|| Ok(String::new()), |hub| hub.metrics.text())
    }

    fn openapi(&self) -> &'static str {
        static TEXT: LazyLock<String> = LazyLock::new(|| super::openapi().to_string());
        TEXT.as_str()
    }
}
