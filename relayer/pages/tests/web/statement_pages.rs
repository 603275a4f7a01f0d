//! A statement with more rows than fit on one page.

use super::between;
use super::books_steps::Books;

#[tokio::test]
async fn crediting_a_row_returns_to_its_page() {
    let mut books = Books::new().await;
    let rows: Vec<_> = (1..=60)
        .map(|cents| format!("2025-12-30,Ada Quill,10.{cents:02}"))
        .collect();
    books
        .import_rows(&rows.iter().map(String::as_str).collect::<Vec<_>>())
        .await;
    let page = books.coop.at("statement?missing=50");
    let eve = books.coop.eve.open(&page).await;
    let form = between(&eve.html, "id=\"form-accept-payer\"", ">");
    let action = between(form, "action=\"", "#").to_owned();
    let suggestion = between(&eve.html, "name=\"suggestion\" value=\"", "\"").to_owned();
    eve.send_to(&action, "accept-payer", &[("suggestion", &suggestion)])
        .await;
    assert_eq!(eve.shows(200, "10.60").lacks(&suggestion).path, page);
}
