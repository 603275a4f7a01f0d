//! Redacts node URLs and explains why one is unusable. A URL may hold a provider's API key in its path or query, or a
//! password before its host.

use std::error::Error;
use std::io;

use tokio_rustls::rustls::{self, CertificateError};

/// Characters that end a URL inside a longer text.
const URL_TERMINATORS: [char; 7] = [' ', '(', ')', '"', '\'', ',', '\n'];

/// Returns only the scheme, host and port of a URL.
pub(crate) fn redacted(url: &str) -> String {
    let Some((scheme, rest)) = url.split_once("://") else {
        return host_and_port(url).to_owned();
    };
    format!("{scheme}://{}", host_and_port(rest))
}

/// Returns advice for a user whose connection to this URL failed.
pub(crate) fn no_connection(url: &str) -> String {
    let check = "no connection can be made; check that it runs at this host and port";
    match url.strip_prefix("https://").map(host_and_port) {
        Some(host) => format!("{check}, and if it has no certificate write http://{host}"),
        None => check.to_owned(),
    }
}

/// Like [`no_connection`], but names a certificate that was rejected.
pub fn connection_failure(url: &str, error: &reqwest::Error) -> String {
    match certificate_error(error) {
        Some(CertificateError::UnknownIssuer) => {
            "its certificate is from an unknown authority; if you trust it, set SSL_CERT_FILE to that authority's file".to_owned()
        }
        Some(reason) => format!("its certificate isn't valid: {reason}"),
        None => no_connection(url),
    }
}

fn certificate_error<'a>(error: &'a (dyn Error + 'static)) -> Option<&'a CertificateError> {
    if let Some(rustls::Error::InvalidCertificate(reason)) = error.downcast_ref::<rustls::Error>() {
        return Some(reason);
    }
    // The source of an I/O error skips the error that it wraps.
    match error.downcast_ref::<io::Error>() {
        Some(wrapper) => certificate_error(wrapper.get_ref()?),
        None => certificate_error(error.source()?),
    }
}

/// Returns an explanation with an example if the URL doesn't start with `http://` or `https://`, and `None` if it does.
pub fn no_scheme(url: &str) -> Option<String> {
    let rest = match url.split_once("://") {
        Some(("http" | "https", _)) => return None,
        Some((_, rest)) => rest,
        None => url,
    };
    // Any other path could hold an API key.
    let path = if rest.ends_with("/rpc") { "/rpc" } else { "" };
    Some(format!(
        "it must begin with http:// or https://, such as http://{}{path}",
        host_and_port(rest)
    ))
}

/// Strips the credentials, path, query and fragment from a URL that has no scheme.
fn host_and_port(rest: &str) -> &str {
    let end = rest.find(['/', '?', '#']).unwrap_or(rest.len());
    let authority = rest.get(..end).unwrap_or_default();
    authority.rsplit('@').next().unwrap_or_default()
}

/// Applies [`redacted`] to every URL in a text, such as a library's error message.
pub(crate) fn redact_urls(text: &str) -> String {
    let mut output = String::with_capacity(text.len());
    for word in text.split_inclusive(URL_TERMINATORS) {
        if word.contains("://") {
            let bare = word.trim_end_matches(URL_TERMINATORS).trim_end_matches(':');
            output.push_str(&redacted(bare));
            output.push_str(word.get(bare.len()..).unwrap_or_default());
        } else {
            output.push_str(word);
        }
    }
    output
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
            assert_eq!(redacted(url), host);
        }
    }

    #[test]
    fn urls_in_a_text_lose_their_path_and_credentials() {
        let text =
            "error sending request for url (http://h:1/v1/KEY): \"https://me:pass@h/KEY\", no more";
        let output = "error sending request for url (http://h:1): \"https://h\", no more";
        assert_eq!(redact_urls(text), output);
        assert_eq!(redact_urls("no address: none"), "no address: none");
    }
}
