//! The requests with which the other modules in `compat` use a site's pages.

use std::path::Path;

use reqwest::Response;
use reqwest::header::LOCATION;

use super::browser::{not_offered, read_data, read_json};
use crate::output::sanitize;
use crate::signing::web_app::WebApp;
use crate::{CliError, Output};

impl WebApp {
    pub(super) async fn get(&self, path: &str) -> Result<Response, CliError> {
        self.browser()?.get(path).await
    }

    /// Posts a form. Its field `form` says which of the page's forms it is.
    pub(super) async fn post(
        &self,
        path: &str,
        fields: &[(&str, &str)],
        file: Option<&Path>,
    ) -> Result<Response, CliError> {
        self.browser()?.post(path, fields, file).await
    }

    /// Posts a form, and returns the path of the next page. A page ignores a form that it doesn't offer to this member.
    pub(super) async fn submit(
        &self,
        path: &str,
        fields: &[(&str, &str)],
        file: Option<&Path>,
    ) -> Result<String, CliError> {
        let response = self.post(path, fields, file).await?;
        let next = response
            .headers()
            .get(LOCATION)
            .and_then(|next| next.to_str().ok());
        next.map(str::to_owned).ok_or_else(not_offered)
    }

    /// Prints one of a page's exports, as CSV or as a JSON object for each row.
    pub(super) async fn print_table(
        &self,
        path: &str,
        table: &str,
        output: &mut Output,
    ) -> Result<(), CliError> {
        let format = if output.is_json() { "json" } else { "csv" };
        let response = self
            .get(&format!("{path}?table={table}&format={format}"))
            .await?;
        if output.is_json() {
            let rows: Vec<serde_json::Value> = read_json(response).await?;
            return rows.iter().try_for_each(|row| output.object(row));
        }
        let text = read_data(response).await?;
        let rows = sanitize(text.trim_start_matches('\u{feff}').trim_end());
        // The byte order mark tells a spreadsheet that this is UTF-8.
        output.line(&format!("\u{feff}{rows}"))
    }
}
