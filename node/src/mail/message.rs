//! A letter as MIME: text and a page of the same, and a calendar or an invoice beside them. The same letter is the same message, whoever
//! sends it, and however often.

use std::time::{Duration, SystemTime};

use api::{LOGO_ID, QR_ID, Written};
use booking::letters::Mail;
use bytes::Bytes;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};
use lettre::{Address, Message};

use super::name;

/// The message of a letter; or why there can be none.
pub(super) fn of(
    mail: &Mail,
    written: Written,
    logo: Option<Bytes>,
    (sender, reply_to): (&Mailbox, Option<&Mailbox>),
) -> Result<Message, String> {
    let to: Address = mail.to.parse().map_err(|_| "this is not an e-mail address".to_owned())?;
    let name = Some(written.from).filter(|name| !name.is_empty()).or_else(|| sender.name.clone());
    let mut message = Message::builder()
        .raw_header(name::header("From", &Mailbox::new(name, sender.email.clone())))
        .to(Mailbox::new(None, to))
        .subject(written.subject)
        .date(SystemTime::UNIX_EPOCH + Duration::from_millis(mail.at_ms))
        // By this mail programs know a letter again that was sent twice.
        .message_id(Some(format!("<{}@{}>", mail.id, sender.email.domain())))
        // No machine answers it (RFC 3834).
        .raw_header(HeaderValue::new(HeaderName::new_from_ascii_str("Auto-Submitted"), "auto-generated".to_owned()));
    if let Some(link) = &written.unsubscribe {
        let exact = |name, value: String| {
            // As it is: a program that reads it must find the very link (RFC 2369 section 2).
            HeaderValue::dangerous_new_pre_encoded(HeaderName::new_from_ascii_str(name), value.clone(), value)
        };
        message = message.raw_header(exact("List-Unsubscribe", format!("<{link}>")));
        // One click is sent by TLS only (RFC 8058 section 3.1).
        if link.starts_with("https://") {
            message = message.raw_header(exact("List-Unsubscribe-Post", "List-Unsubscribe=One-Click".to_owned()));
        }
    }
    if let Some(reply_to) = reply_to {
        message = message.raw_header(name::header("Reply-To", reply_to));
    }
    let part = |attachment: Attachment, bytes: Vec<u8>, kind: &str| {
        ContentType::parse(kind).map(|kind| attachment.body(bytes, kind)).map_err(|why| why.to_string())
    };
    let logo = logo.map(|logo| part(Attachment::new_inline(LOGO_ID.to_owned()), logo.to_vec(), "image/jpeg"));
    let qr = written.qr.map(|qr| part(Attachment::new_inline(QR_ID.to_owned()), qr, "image/png"));
    let pictures: Vec<SinglePart> = logo.into_iter().chain(qr).collect::<Result<_, _>>()?;
    let said = if pictures.is_empty() {
        MultiPart::alternative_plain_html(written.text, written.html)
    } else {
        let page = MultiPart::related().singlepart(SinglePart::html(written.html));
        let page = pictures.into_iter().fold(page, MultiPart::singlepart);
        MultiPart::alternative().singlepart(SinglePart::plain(written.text)).multipart(page)
    };
    let calendar = written.calendar.map(|calendar| {
        let kind = ContentType::parse("text/calendar; charset=utf-8").map_err(|why| why.to_string())?;
        Ok(Attachment::new("tickets.ics".to_owned()).body(calendar, kind))
    });
    let invoice = written.invoice.map(|(name, pdf)| part(Attachment::new(name), pdf, "application/pdf"));
    let files: Vec<SinglePart> = calendar.into_iter().chain(invoice).collect::<Result<_, _>>()?;
    let all = if files.is_empty() {
        said
    } else {
        files.into_iter().fold(MultiPart::mixed().multipart(said), MultiPart::singlepart)
    };
    message.multipart(all).map_err(|why| why.to_string())
}

#[cfg(test)]
mod tests {
    use booking::ids::{MailId, OrderId};
    use booking::letters::{Delivery, Letter};

    use super::*;

    fn mail(to: &str) -> Mail {
        let (letter, delivery) = (Letter::Tickets(OrderId(1)), Delivery::Waiting);
        Mail { id: MailId(7), organization: None, to: to.into(), letter, at_ms: 0, since_ms: 9, delivery }
    }

    fn message(to: &str, subject: &str) -> Result<String, String> {
        message_with(to, subject, None)
    }

    fn message_with(to: &str, subject: &str, logo: Option<Bytes>) -> Result<String, String> {
        let written = Written {
            from: "Playhouse".to_owned(),
            subject: subject.to_owned(),
            text: "Zürich".to_owned(),
            html: "<p>Zürich</p>".to_owned(),
            calendar: Some("BEGIN:VCALENDAR\r\n".to_owned()),
            logo: None,
            qr: None,
            invoice: None,
            unsubscribe: None,
        };
        let sender = "Tickets <tickets@example.org>".parse().unwrap();
        of(&mail(to), written, logo, (&sender, None)).map(|made| String::from_utf8(made.formatted()).unwrap())
    }

    #[test]
    fn a_letter_has_one_name_however_often_it_is_sent() {
        let [first, second] = [(); 2].map(|()| message("ada@example.org", "Tickets").unwrap());
        let name = format!("Message-ID: <{}@example.org>\r\n", MailId(7));
        assert!(first.contains(&name) && second.contains(&name), "{first}");
        assert!(first.contains("From: Playhouse <tickets@example.org>\r\n"), "{first}");
        assert!(first.is_ascii(), "any server takes it");
    }

    #[test]
    fn a_mark_lies_within_the_message_beside_the_page_that_shows_it() {
        let made = message_with("ada@example.org", "Tickets", Some(Bytes::from_static(b"\xff\xd8\xff"))).unwrap();
        let at = |what: &str| made.find(what).unwrap_or_else(|| panic!("{what} is not in {made}"));
        let in_order = ["multipart/mixed", "multipart/alternative", "text/plain", "multipart/related", "text/html"];
        assert!(in_order.windows(2).all(|pair| at(pair[0]) < at(pair[1])), "{made}");
        assert!(
            at("text/html") < at(&format!("Content-ID: <{LOGO_ID}>")) && at("image/jpeg") < at("text/calendar"),
            "{made}"
        );
    }

    #[test]
    fn mail_programs_find_the_way_out() {
        let link = format!("https://tickets.example.org/unsubscribe/uns_{}", "0".repeat(90));
        let made = |link: &str| {
            let written = Written {
                from: String::new(),
                subject: "Tickets go on sale".to_owned(),
                text: "Soon".to_owned(),
                html: "<p>Soon</p>".to_owned(),
                calendar: None,
                logo: None,
                qr: None,
                invoice: None,
                unsubscribe: Some(link.to_owned()),
            };
            let sender = "Tickets <tickets@example.org>".parse().unwrap();
            let made = of(&mail("ada@example.org"), written, None, (&sender, None)).unwrap();
            String::from_utf8(made.formatted()).unwrap()
        };
        let one_click = "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n";
        assert!(made(&link).contains(&format!("List-Unsubscribe: <{link}>\r\n")) && made(&link).contains(one_click));
        assert!(!made("http://localhost/unsubscribe/uns_0").contains(one_click));
        assert!(!message("ada@example.org", "Tickets").unwrap().contains("List-Unsubscribe"));
    }

    #[test]
    fn nothing_that_strangers_wrote_adds_a_header() {
        let made = message("ada@example.org", "Play\r\nBcc: everybody@example.org").unwrap();
        assert!(!made.contains("\nBcc:"), "{made}");
        for bad in
            ["ada", "ada@example.org\r\nBcc: b@example.org", "ada@example.org, b@example.org", "<ada@example.org>"]
        {
            assert!(message(bad, "x").is_err(), "{bad}");
        }
    }
}
