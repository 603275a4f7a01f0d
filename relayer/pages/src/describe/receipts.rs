//! Links into the books, for other pages.

use askama::Template;
use folkmoot_services::books::ReceiptFile;
use folkmoot_words::say;

use crate::paths;
use crate::request::RequestContext;
use crate::ui::Text;

/// A receipt that a page shows as a picture.
#[derive(Template)]
#[template(path = "components/receipt_photo.html")]
pub(crate) struct Photo {
    link: Text,
}

impl askama::filters::HtmlSafe for Photo {}

impl Photo {
    pub(crate) fn of(req: &RequestContext, group: &str, file: &ReceiptFile) -> Option<Self> {
        file.is_photo().then(|| Self {
            link: receipt_link(req, group, file),
        })
    }
}

pub(crate) fn receipt_link(req: &RequestContext, group: &str, file: &ReceiptFile) -> Text {
    let path = paths::below(group, &format!("payments/receipts/{}", file.id));
    let label = say!(
        req.words,
        "receipt-file",
        name = req.words.foreign(&file.name)
    );
    Text::link(label, paths::with(&path, &[("name", &file.name)]))
}
