//! Fills in a form as a member would: it keeps what the page suggests, and chooses options by their labels.

use crate::plain_words::visible_text;

struct Field {
    name: String,
    value: String,
    /// The value and label of each option of a choice.
    options: Vec<(String, String)>,
    is_required: bool,
}

pub(crate) fn unescape(html: &str) -> String {
    "\"'<>&".chars().fold(html.to_owned(), |text, character| {
        text.replace(&format!("&#{};", character as u32), &character.to_string())
    })
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    let (_, rest) = tag.split_once(&format!(" {name}=\""))?;
    Some(unescape(rest.split('"').next()?))
}

fn text_until(html: &str, end: &str) -> String {
    let content = html.split(end).next().unwrap();
    unescape(visible_text(&format!("<p>{content}")).trim())
}

fn select_options(html: &str, field: &mut Field) {
    let options = html.split("</select>").next().unwrap().split("<option");
    for (tag, rest) in options.skip(1).filter_map(|option| option.split_once('>')) {
        let value = attribute(tag, "value").unwrap_or_default();
        if tag.contains(" selected") {
            field.value.clone_from(&value);
        }
        field.options.push((value, text_until(rest, "</option>")));
    }
}

fn parse(form: &str) -> Vec<Field> {
    let mut fields: Vec<Field> = Vec::new();
    for (start, _) in form.match_indices('<') {
        let (tag, rest) = form[start + 1..].split_once('>').unwrap();
        let element = tag.split(' ').next().unwrap();
        let is_control = ["input", "select", "textarea"].contains(&element);
        let Some(name) = attribute(tag, "name").filter(|_| is_control) else {
            continue;
        };
        if fields.last().is_none_or(|last| last.name != name) {
            fields.push(Field {
                name,
                value: String::new(),
                options: Vec::new(),
                is_required: tag.contains(" required"),
            });
        }
        let field = fields.last_mut().unwrap();
        let value = attribute(tag, "value");
        match (element, attribute(tag, "type").as_deref()) {
            ("select", _) => select_options(rest, field),
            ("textarea", _) => field.value = text_until(rest, "</textarea>"),
            (_, Some("radio" | "checkbox")) => {
                let value = value.unwrap_or_else(|| "on".to_owned());
                if tag.contains(" checked") {
                    field.value.clone_from(&value);
                }
                field.options.push((value, text_until(rest, "</label>")));
            }
            _ => field.value = value.unwrap_or_default(),
        }
    }
    fields
}

/// Returns the path that a form posts to.
pub(super) fn action(html: &str, id: &str) -> Option<String> {
    let (_, form) = html.split_once(&format!("id=\"form-{id}\""))?;
    attribute(form.split('>').next()?, "action")
}

/// Returns the values to post. An answer to a field that the form lacks is left out. A required choice without an answer
/// gets its first option.
pub(crate) fn fill_in(
    html: &str,
    id: &str,
    answers: &[(String, String)],
) -> Result<Vec<(String, String)>, String> {
    let (_, form) = html
        .split_once(&format!("id=\"form-{id}\""))
        .ok_or_else(|| format!("the page has no form {id:?}"))?;
    let mut values = Vec::new();
    for field in parse(form.split("</form>").next().unwrap()) {
        let answer = answers.iter().rfind(|(name, _)| *name == field.name);
        let mut options = field.options.iter().filter(|(value, _)| !value.is_empty());
        let value = match answer {
            Some((_, answer)) if field.options.is_empty() || answer.is_empty() => answer.clone(),
            Some((name, answer)) => options
                .find(|(value, label)| value == answer || label.contains(answer.as_str()))
                .map(|(value, _)| value.clone())
                .ok_or_else(|| format!("{name} offers no {answer:?} in {:?}", field.options))?,
            None if field.value.is_empty() && field.is_required => options
                .next()
                .map(|(value, _)| value.clone())
                .unwrap_or_default(),
            None => field.value.clone(),
        };
        if !value.is_empty() && !["form", "csrf"].contains(&field.name.as_str()) {
            values.push((field.name, value));
        }
    }
    Ok(values)
}

/// Returns all that a form's first button would send, with an answer in each empty field. Free text contains `mark`.
pub(crate) fn filled_with(form: &str, mark: &str) -> Vec<(String, String)> {
    let mut values = Vec::new();
    for field in parse(&format!("<form{form}")) {
        let (_, rest) = form
            .split_once(&format!(" name=\"{}\"", field.name))
            .unwrap_or_default();
        let start = form[..form.len() - rest.len()].rfind('<').unwrap_or(0);
        let tag = form[start..].split('>').next().unwrap();
        let mut options = field.options.iter().map(|(value, _)| value);
        let kind = attribute(tag, "type").unwrap_or_default();
        let value = match kind.as_str() {
            _ if !field.value.is_empty() => field.value.clone(),
            "hidden" | "file" | "checkbox" => String::new(),
            _ if !field.options.is_empty() && field.is_required => options
                .find(|value| !value.is_empty())
                .cloned()
                .unwrap_or_default(),
            _ if !field.options.is_empty() => String::new(),
            _ if !field.is_required && !tag.starts_with("<textarea") && values.len() > 2 => {
                String::new()
            }
            "date" => "2026-06-01".to_owned(),
            "time" => "18:00".to_owned(),
            "datetime-local" => "2026-06-01T18:00".to_owned(),
            "email" => format!("{mark}@example.org"),
            _ if kind == "number" || tag.contains(" inputmode=") => "2".to_owned(),
            _ if field.name == "choices" => format!("{mark}\nNo"),
            _ if tag.starts_with("<textarea") => format!("{mark} in short"),
            _ => mark.to_owned(),
        };
        values.push((field.name, value));
    }
    let button = form
        .split("<button")
        .nth(1)
        .and_then(|rest| rest.split('>').next());
    values.extend(button.and_then(|tag| attribute(tag, "name").zip(attribute(tag, "value"))));
    values
}
