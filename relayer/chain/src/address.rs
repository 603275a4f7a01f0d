//! A node's address as others may see it: a provider's key stands in the path or the query, a password before the host.

/// What an address in a text ends at.
const ENDS: [char; 7] = [' ', '(', ')', '"', '\'', ',', '\n'];

/// The node's scheme, host and port.
pub(crate) fn shown(url: &str) -> String {
    let Some((scheme, rest)) = url.split_once("://") else {
        return hostless(url).to_owned();
    };
    format!("{scheme}://{}", hostless(rest))
}

/// What to do about an address to which no connection can be made.
pub fn no_connection(url: &str) -> String {
    let check = "no connection can be made; check that it runs at this host and port";
    match url.strip_prefix("https://").map(hostless) {
        Some(host) => format!("{check}, and if it has no certificate write http://{host}"),
        None => check.to_owned(),
    }
}

/// What is wrong with an address that is not one of the web, and how it is written; nothing where it is one.
pub fn no_scheme(url: &str) -> Option<String> {
    let rest = match url.split_once("://") {
        Some(("http" | "https", _)) => return None,
        Some((_, rest)) => rest,
        None => url,
    };
    Some(format!(
        "it must begin with http:// or https://, such as http://{}",
        hostless(rest)
    ))
}

/// The authority without what stands before its host and behind it.
fn hostless(rest: &str) -> &str {
    let end = rest.find(['/', '?', '#']).unwrap_or(rest.len());
    let authority = rest.get(..end).unwrap_or_default();
    authority.rsplit('@').next().unwrap_or_default()
}

/// A text of a library about a request, with every address in it cut down to [`shown`].
pub(crate) fn discreet(text: &str) -> String {
    let mut told = String::with_capacity(text.len());
    for word in text.split_inclusive(ENDS) {
        match word.contains("://") {
            true => {
                let bare = word.trim_end_matches(ENDS).trim_end_matches(':');
                told.push_str(&shown(bare));
                told.push_str(word.get(bare.len()..).unwrap_or_default());
            }
            false => told.push_str(word),
        }
    }
    told
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_shows_no_key_and_no_password() {
        for (url, host) in [
            ("http://127.0.0.1:26657", "http://127.0.0.1:26657"),
            ("https://rpc.example.org/v1/KEY/", "https://rpc.example.org"),
            (
                "https://me:pass@rpc.example.org:443/a?key=KEY",
                "https://rpc.example.org:443",
            ),
            ("https://me:p@ss@[::1]:443?key=KEY", "https://[::1]:443"),
            ("rpc.example.org/KEY", "rpc.example.org"),
            ("wss://rpc.example.org#KEY", "wss://rpc.example.org"),
        ] {
            assert_eq!(shown(url), host);
        }
    }

    #[test]
    fn addresses_in_a_text_are_cut_down() {
        let text =
            "error sending request for url (http://h:1/v1/KEY): \"https://me:pass@h/KEY\", no more";
        let told = "error sending request for url (http://h:1): \"https://h\", no more";
        assert_eq!(discreet(text), told);
        assert_eq!(discreet("no address: none"), "no address: none");
    }
}
