//! `folkmoot register` against a site of release 6a8c008, which has only pages and forms.

use std::path::Path;

use folkmoot_protocol::site::PersonalData;
use serde_json::Value;

use super::browser::{read_data, read_json};
use crate::signing::web_app::WebApp;
use crate::{CliError, Output};

const MY_DATA: &str = "/my-data?format=json";

pub async fn export(app: &WebApp, group: &str, output: &mut Output) -> Result<(), CliError> {
    let page = format!("/groups/{group}/privacy");
    app.print_table(&page, "register", output).await
}

pub async fn archive(app: &WebApp, group: &str) -> Result<String, CliError> {
    let download = format!("/groups/{group}/move?download=archive");
    read_data(app.get(&download).await?).await
}

pub async fn host_allows_import(app: &WebApp, group: &str) -> Result<bool, CliError> {
    let page = format!("/groups/{group}/move?format=json");
    read_json(app.get(&page).await?).await
}

pub async fn import(
    app: &WebApp,
    group: &str,
    path: &Path,
    allow_missing: bool,
) -> Result<(), CliError> {
    let mut fields = vec![("form", "import-group")];
    fields.extend(allow_missing.then_some(("button", "import-anyway")));
    let page = format!("/groups/{group}/move");
    app.submit(&page, &fields, Some(path)).await.map(drop)
}

pub async fn my_data(app: &WebApp) -> Result<Value, CliError> {
    read_json(app.get(MY_DATA).await?).await
}

/// Returns the member numbers whose data was erased.
pub async fn erase(app: &WebApp, group: &str) -> Result<Vec<u32>, CliError> {
    let PersonalData { groups, .. } = read_json(app.get(MY_DATA).await?).await?;
    let own = groups.iter().filter(|data| data.address == group);
    let seats: Vec<_> = own.map(|data| data.member_number).collect();
    if seats.is_empty() {
        return Err(CliError::refused(format!(
            "the site has no membership of your key in group {group}"
        )));
    }
    for seat in &seats {
        let form = format!("erase-data{group}-{seat}");
        app.submit("/my-data", &[("form", form.as_str())], None)
            .await?;
    }
    Ok(seats)
}
