//! Builds an e-mail as MIME: plain text and HTML, with embedded pictures and attached files. Its `Message-ID` is
//! the same on every node and in every attempt.

use std::time::{Duration, SystemTime};

use bytes::Bytes;
use composer::{Email, QR_ID};
use lettre::Address;
use lettre::address::AddressError;
use lettre::message::header::{ContentType, ContentTypeErr, HeaderName, HeaderValue};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};

use super::name;

/// The `Content-ID` and the JPEG file of each of [`Email::stored_pictures`] that could be read.
pub(crate) type StoredPictures = Vec<(&'static str, Bytes)>;

/// Why an e-mail cannot be built. The error message is stored as the reason for the failed delivery.
#[derive(Debug, thiserror::Error)]
pub(super) enum BuildError {
    #[error("this is not an e-mail address")]
    Recipient(#[from] AddressError),
    #[error(transparent)]
    ContentType(#[from] ContentTypeErr),
    #[error(transparent)]
    Mime(#[from] lettre::error::Error),
}

pub(super) fn build(
    (id, to): (&str, &str),
    email: Email,
    stored_pictures: StoredPictures,
    sender: &Mailbox,
    reply_to: Option<&Mailbox>,
    now_ms: u64,
) -> Result<lettre::Message, BuildError> {
    let to: Address = to.parse()?;
    let name = Some(email.from).filter(|name| !name.is_empty()).or_else(|| sender.name.clone());
    let organization = email.reply_to.and_then(|address| Some(Mailbox::new(name.clone(), address.parse().ok()?)));
    let mut message = lettre::Message::builder()
        .raw_header(name::header("From", &Mailbox::new(name, sender.email.clone())))
        .to(Mailbox::new(None, to))
        .subject(email.subject)
        // Not the time of its creation: an e-mail that had to wait would be sorted below newer ones.
        .date(SystemTime::UNIX_EPOCH + Duration::from_millis(now_ms))
        // Lets mail clients recognise an e-mail that was sent twice.
        .message_id(Some(format!("<{id}@{}>", sender.email.domain())))
        // Suppresses automatic replies (RFC 3834).
        .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), "auto-generated".to_owned()));
    if let Some(link) = &email.unsubscribe {
        let verbatim_header = |name, value: String| {
            // Not encoded or folded: mail clients must find the exact link (RFC 2369 section 2).
            HeaderValue::dangerous_new_pre_encoded(HeaderName::new_from_ascii_str(name), value.clone(), value)
        };
        message = message.raw_header(verbatim_header("List-Unsubscribe", format!("<{link}>")));
        // One-click unsubscribing requires HTTPS (RFC 8058 section 3.1).
        if link.starts_with("https://") {
            message =
                message.raw_header(verbatim_header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".to_owned()));
        }
    }
    if let Some(reply_to) = organization.as_ref().or(reply_to) {
        message = message.raw_header(name::header("Reply-To", reply_to));
    }
    let part = |attachment: Attachment, bytes: Vec<u8>, kind: &str| {
        ContentType::parse(kind).map(|kind| attachment.body(bytes, kind))
    };
    let stored = stored_pictures.into_iter().map(|(id, jpeg)| (id.to_owned(), jpeg.to_vec(), "image/jpeg"));
    let codes = email.qr.map(|png| (QR_ID.to_owned(), png)).into_iter().chain(email.codes);
    let pictures = stored.chain(codes.map(|(id, png)| (id, png, "image/png")));
    let pictures = pictures.map(|(id, bytes, kind)| part(Attachment::new_inline(id), bytes, kind));
    let pictures: Vec<SinglePart> = pictures.collect::<Result<_, _>>()?;
    let body = if pictures.is_empty() {
        MultiPart::alternative_plain_html(email.text, email.html)
    } else {
        let html_part = MultiPart::related().singlepart(SinglePart::html(email.html));
        let html_part = pictures.into_iter().fold(html_part, MultiPart::singlepart);
        MultiPart::alternative().singlepart(SinglePart::plain(email.text)).multipart(html_part)
    };
    let calendar = email.calendar.map(|calendar| {
        let kind = ContentType::parse("text/calendar; charset=utf-8");
        kind.map(|kind| Attachment::new("tickets.ics".to_owned()).body(calendar, kind))
    });
    let pdfs = email.tickets.into_iter().chain(email.invoice);
    let pdfs = pdfs.map(|(name, pdf)| part(Attachment::new(name), pdf, "application/pdf"));
    let files: Vec<SinglePart> = pdfs.chain(calendar).collect::<Result<_, _>>()?;
    let all = if files.is_empty() {
        body
    } else {
        files.into_iter().fold(MultiPart::mixed().multipart(body), MultiPart::singlepart)
    };
    Ok(message.multipart(all)?)
}

#[cfg(test)]
mod tests {

    use super::*;

    const NOW_MS: u64 = 1_800_000_000_000;

    fn email(subject: &str) -> Email {
        Email {
            from: "Playhouse".to_owned(),
            subject: subject.to_owned(),
            text: "Zürich".to_owned(),
            html: "<p>Zürich</p>".to_owned(),
            calendar: Some("BEGIN:VCALENDAR\r\n".to_owned()),
            ..Email::default()
        }
    }

    fn message(to: &str, subject: &str) -> Result<String, BuildError> {
        message_with(to, email(subject), Vec::new())
    }

    fn message_with(to: &str, email: Email, pictures: StoredPictures) -> Result<String, BuildError> {
        let [sender, reply_to]: [Mailbox; 2] =
            ["Tickets <tickets@example.org>", "operator@example.org"].map(|text| text.parse().unwrap());
        build(("mal_7", to), email, pictures, &sender, Some(&reply_to), NOW_MS)
            .map(|mime| String::from_utf8(mime.formatted()).unwrap())
    }

    #[test]
    fn replies_go_to_the_organization_or_else_to_the_configured_address() {
        for (address, expected) in [
            (Some("box@playhouse.example"), "Playhouse <box@playhouse.example>"),
            (Some("box@playhouse.example\r\nBcc: all@example.org"), "operator@example.org"),
            (None, "operator@example.org"),
        ] {
            let email = Email { reply_to: address.map(str::to_owned), ..email("Tickets") };
            let mime = message_with("ada@example.org", email, Vec::new()).unwrap();
            assert!(mime.contains(&format!("Reply-To: {expected}\r\n")) && !mime.contains("Bcc"), "{mime}");
        }
    }

    #[test]
    fn the_message_id_is_the_same_in_every_attempt() {
        let [first, second] = [(); 2].map(|()| message("ada@example.org", "Tickets").unwrap());
        let name = "Message-ID: <mal_7@example.org>\r\n";
        assert!(first.contains(name) && second.contains(name), "{first}");
        assert!(first.contains("From: Playhouse <tickets@example.org>\r\n"), "{first}");
        assert!(first.contains("Date: Fri, 15 Jan 2027 08:00:00 +0000\r\n"), "the time of sending: {first}");
        assert!(first.is_ascii(), "any server takes it");
    }

    #[test]
    fn pictures_are_inline_parts_next_to_the_html_and_files_are_attached() {
        let email = Email {
            codes: vec![("code-1@usher".to_owned(), b"\x89PNG".to_vec())],
            tickets: Some(("tickets-K7TM-4QXP.pdf".to_owned(), b"%PDF".to_vec())),
            ..email("Tickets")
        };
        let poster = vec![(composer::POSTER_ID, Bytes::from_static(b"\xff\xd8\xff"))];
        let mime = message_with("ada@example.org", email, poster).unwrap();
        let at = |what: &str| mime.find(what).unwrap_or_else(|| panic!("{what} is not in {mime}"));
        let in_order = [
            "multipart/mixed",
            "multipart/alternative",
            "text/plain",
            "multipart/related",
            "text/html",
            "Content-ID: <poster@usher>",
            "Content-ID: <code-1@usher>",
            "attachment; filename=\"tickets-K7TM-4QXP.pdf\"",
            "text/calendar",
        ];
        assert!(in_order.map(at).is_sorted(), "{mime}");
    }

    #[test]
    fn unsubscribe_headers_are_set() {
        let link = format!("https://tickets.example.org/unsubscribe/uns_{}", "0".repeat(90));
        let mime = |link: &str| {
            let email = Email { unsubscribe: Some(link.to_owned()), ..email("Tickets go on sale") };
            message_with("ada@example.org", email, Vec::new()).unwrap()
        };
        let one_click = "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n";
        assert!(mime(&link).contains(&format!("List-Unsubscribe: <{link}>\r\n")) && mime(&link).contains(one_click));
        assert!(!mime("http://localhost/unsubscribe/uns_0").contains(one_click));
        assert!(!message("ada@example.org", "Tickets").unwrap().contains("List-Unsubscribe"));
    }

    #[test]
    fn user_input_cannot_inject_headers() {
        let mime = message("ada@example.org", "Play\r\nBcc: everybody@example.org").unwrap();
        assert!(!mime.contains("\nBcc:"), "{mime}");
        for bad in
            ["ada", "ada@example.org\r\nBcc: b@example.org", "ada@example.org, b@example.org", "<ada@example.org>"]
        {
            assert!(message(bad, "x").is_err(), "{bad}");
        }
    }
}
