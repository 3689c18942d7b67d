//! The hosted payment page, where a buyer enters a card, responds to the bank's challenge and returns to the shop. It
//! uses only forms and links, no scripts. Every page says that it is a test and that no money moves.

mod html;
mod money;

use std::sync::Arc;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use hyper::{Method, header};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::Provider;
use super::cards::{Card, Outcome};
use super::event::Object;
use super::fields::Fields;
use super::http::{HttpResponse, Request};
use super::intent::{Intent, Status};
use super::store::WriteOutcome;
use super::view::{challenge_path, payment_path};

/// The stylesheet of all pages. The content security policy allows it by its hash.
const STYLE: &str = include_str!("page.css");
/// The delay for the test card with a slow bank.
const SLOW_BANK_DELAY: Duration = Duration::from_secs(5);

/// Builds the pages' responses with their security headers.
pub(super) struct Pages {
    /// The stylesheet's SHA-256 in base64, for the content security policy.
    style_hash: String,
}

impl Pages {
    pub(super) fn new() -> Self {
        Self { style_hash: STANDARD.encode(Sha256::digest(STYLE.as_bytes())) }
    }

    fn response(&self, status: u16, html: String, return_url: Option<&str>) -> HttpResponse {
        // Browsers also apply `form-action` to the redirect after a submission, so the shop's origin must be allowed.
        let shop = return_url.and_then(origin).unwrap_or_default();
        let policy = format!(
            "default-src 'none'; style-src 'sha256-{}'; form-action 'self' {shop}; base-uri 'none'; frame-ancestors 'none'",
            self.style_hash
        );
        HttpResponse::new(status, "text/html; charset=utf-8", html)
            .with_header(header::CONTENT_SECURITY_POLICY, &policy)
            .with_header(header::CACHE_CONTROL, "no-store")
            // The URLs of these pages contain the client secret.
            .with_header(header::REFERRER_POLICY, "no-referrer")
            .with_header(header::X_CONTENT_TYPE_OPTIONS, "nosniff")
    }

    fn not_found(&self) -> HttpResponse {
        self.response(404, html::not_found(), None)
    }

    fn show(&self, intent: &Intent, html: String) -> HttpResponse {
        self.response(200, html, intent.terms.return_url.as_deref())
    }
}

/// An authorised request for a page: its intent, query and form fields.
struct PageRequest {
    intent: Arc<Intent>,
    query: Fields,
    form: Fields,
}

impl Provider {
    /// Handles `/pay/{intent}`.
    pub(super) async fn pay(&self, id: &str, request: &Request) -> HttpResponse {
        let Some(PageRequest { intent, mut query, mut form }) = self.page_request(id, request).await else {
            return self.pages.not_found();
        };
        if request.method == Method::POST {
            let card = Card::from_number(&form.take("number").unwrap_or_default());
            let slow = card.outcome == Outcome::SlowBank;
            let written = self.store.confirm(id, card, None).await;
            if slow {
                tokio::time::sleep(SLOW_BANK_DELAY).await;
            }
            return self.redirect_after_submit(written, "succeeded");
        }
        match intent.status {
            Status::RequiresPaymentMethod => {
                let url = payment_path(&intent);
                let chosen = query.take("card");
                self.pages.show(&intent, html::pay(&intent, &url, chosen.as_deref()))
            }
            Status::RequiresAction => HttpResponse::see_other(&challenge_path(&intent)),
            Status::RequiresCapture | Status::Succeeded | Status::Canceled => {
                self.pages.show(&intent, html::finished(&intent))
            }
        }
    }

    /// Handles `/pay/{intent}/challenge`.
    pub(super) async fn challenge(&self, id: &str, request: &Request) -> HttpResponse {
        let Some(PageRequest { intent, mut form, .. }) = self.page_request(id, request).await else {
            return self.pages.not_found();
        };
        if request.method == Method::POST {
            let approved = form.take("answer").is_some_and(|answer| answer == "approve");
            let written = self.store.answer_challenge(id, approved).await;
            return self.redirect_after_submit(written, if approved { "succeeded" } else { "failed" });
        }
        if intent.status == Status::RequiresAction {
            return self.pages.show(&intent, html::challenge(&intent, &challenge_path(&intent)));
        }
        HttpResponse::see_other(&payment_path(&intent))
    }

    /// Returns `None` unless the request is well-formed and has the intent's client secret. The caller then responds
    /// with 404.
    async fn page_request(&self, id: &str, request: &Request) -> Option<PageRequest> {
        let mut query = Fields::from_urlencoded(&request.query).ok()?;
        let form = Fields::from_urlencoded(str::from_utf8(&request.body).ok()?).ok()?;
        let secret = query.take("secret")?;
        let intent = self.store.read(|book| book.intent(id).cloned()).await?;
        let secret_matches = bool::from(secret.as_bytes().ct_eq(intent.terms.client_secret.as_bytes()));
        secret_matches.then_some(PageRequest { intent, query, form })
    }

    /// Redirects after a form submission: to the shop, to the challenge, or back to the card form. The intent is
    /// taken as the submission left it, because the shop may already have acted on its webhook. A second click is
    /// refused with the intent, and so gets the result of the first.
    fn redirect_after_submit(&self, written: WriteOutcome, outcome: &str) -> HttpResponse {
        let Some(Object::Intent(intent)) = written.result.object else {
            return self.pages.not_found();
        };
        let status = match intent.status {
            Status::RequiresAction => return HttpResponse::see_other(&challenge_path(&intent)),
            Status::RequiresPaymentMethod if outcome == "succeeded" => None,
            Status::RequiresCapture | Status::Succeeded => Some("succeeded"),
            // The buyer refused the challenge, the intent was cancelled, or an automatic capture failed.
            Status::RequiresPaymentMethod | Status::Canceled => Some("failed"),
        };
        let shop = status.and_then(|status| return_link(&intent, status));
        HttpResponse::see_other(&shop.unwrap_or_else(|| payment_path(&intent)))
    }
}

/// The shop's return URL, with the intent's id and the result added to the query.
fn return_link(intent: &Intent, status: &str) -> Option<String> {
    let url = intent.terms.return_url.as_deref()?;
    let (url, fragment) = url.split_once('#').map_or((url, None), |(url, fragment)| (url, Some(fragment)));
    let separator = if url.contains('?') { '&' } else { '?' };
    let fragment = fragment.map_or_else(String::new, |fragment| format!("#{fragment}"));
    Some(format!("{url}{separator}payment_intent={}&redirect_status={status}{fragment}", intent.terms.id))
}

/// The scheme, host and port of a URL.
fn origin(url: &str) -> Option<&str> {
    let host_at = url.find("://")? + 3;
    let length = url.get(host_at..)?.find(['/', '?', '#']).unwrap_or(url.len() - host_at);
    url.get(..host_at + length)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mock_psp::intent::CaptureMethod;
    use crate::mock_psp::intent::tests::intent;

    #[test]
    fn buyers_go_back_with_the_outcome() {
        for (url, link) in [
            ("http://s/r", "http://s/r?payment_intent=pi_1&redirect_status=failed"),
            ("http://s/r?a=b", "http://s/r?a=b&payment_intent=pi_1&redirect_status=failed"),
            ("http://s/r#x?y", "http://s/r?payment_intent=pi_1&redirect_status=failed#x?y"),
        ] {
            let mut intent = intent(1, CaptureMethod::Manual);
            Arc::make_mut(&mut intent.terms).return_url = Some(url.to_owned());
            assert_eq!(return_link(&intent, "failed").as_deref(), Some(link));
        }
        assert_eq!(return_link(&intent(1, CaptureMethod::Manual), "failed"), None);
    }

    #[test]
    fn the_content_security_policy_allows_only_the_shop_origin() {
        for (url, shop) in [("http://s:1/r?a", "http://s:1"), ("https://s", "https://s"), ("http://s?a", "http://s")] {
            assert_eq!(origin(url), Some(shop));
        }
        let response = Pages::new().response(200, String::new(), Some("http://s:1/r"));
        let policy = response.header("content-security-policy").unwrap();
        assert!(policy.contains("form-action 'self' http://s:1;") && !policy.contains("unsafe"), "{policy}");
    }
}
