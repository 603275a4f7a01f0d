//! Quotes the arguments of a suggested command.

/// Quotes a title or a path, so that the command can be pasted into a shell.
pub fn shell_word(text: impl ToString) -> String {
    // No argument can contain a NUL, which is the only character that can't be quoted.
    let text = text.to_string().replace('\0', "");
    shlex::try_quote(&text).unwrap_or_default().into_owned()
}
