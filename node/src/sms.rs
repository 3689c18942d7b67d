//! Text messages through a gateway of whichever company: one HTTP request each, made of the configuration's template. Deliberately
//! not here: what they say (`api`), when they are sent and sent again (`effects`).

use std::fmt::Write as _;
use std::time::Duration;

use client::{Address, Connection};
use effects::{Failure, Pace};
use serde_json::Value;

use crate::config::{self, Mistakes, read_private};

/// Time for an answer. Whoever gives up while the gateway takes a message sends it twice.
const ANSWERED_WITHIN: Duration = Duration::from_mins(1);
/// Bytes of an answer.
const ANSWER_BYTES_MAX: usize = 64 << 10;

/// What takes text messages.
pub(crate) struct Gateway {
    address: Address,
    path: String,
    method: String,
    /// Whole lines, with what is known before a message is.
    headers: String,
    is_form: bool,
    body: String,
    sender: String,
    taken: String,
    refused: Vec<String>,
}

/// The gateway; none if the configuration names none. Reads what it needs, and asks nobody.
pub(crate) fn set_up(config: &config::Sms) -> Result<Option<Gateway>, Mistakes> {
    if config.url.is_empty() {
        return Ok(None);
    }
    let wrong = |why: String| Mistakes(vec![why]);
    let (address, path) = Address::with_path(&config.url).map_err(|why| wrong(format!("sms.url: {why}")))?;
    let secret = if config.secret_file.as_os_str().is_empty() {
        String::new()
    } else {
        read_private("sms.secret_file", &config.secret_file).map_err(wrong)?
    };
    if !secret.bytes().all(|b| b.is_ascii_graphic() || b == b' ') {
        return Err(wrong("sms.secret_file: must contain one line of visible ASCII characters".to_owned()));
    }
    let lines = config.headers.iter().filter_map(|header| header.split_once(": "));
    let lines =
        lines.map(|(name, value)| format!("{}: {}\r\n", name.to_ascii_lowercase(), value.replace("{secret}", &secret)));
    let headers: String = lines.collect();
    Ok(Some(Gateway {
        address,
        path,
        method: config.method.clone(),
        is_form: headers.contains("content-type: application/x-www-form-urlencoded"),
        headers,
        body: config.body.clone(),
        sender: config.sender.clone(),
        taken: without_blanks(&config.taken),
        refused: config.refused.iter().map(|text| without_blanks(text)).collect(),
    }))
}

/// How fast messages go out, as the configuration says.
pub(crate) fn pace(config: &config::Sms) -> Pace {
    Pace { gap: Duration::from_secs(1).checked_div(config.messages_per_second).unwrap_or_default(), ..Pace::LETTERS }
}

/// JSON says the same with blanks and without.
fn without_blanks(text: &str) -> String {
    text.chars().filter(|c| !c.is_whitespace()).collect()
}

/// For an address or a form.
fn percent(text: &str) -> String {
    let mut out = String::with_capacity(text.len() * 3 / 2);
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'~') {
            out.push(char::from(byte));
        } else {
            // Writing to a text cannot fail.
            let _ = write!(out, "%{byte:02X}");
        }
    }
    out
}

/// Within the quotes of a JSON text.
fn escaped(text: &str) -> String {
    let quoted = Value::from(text).to_string();
    quoted.get(1..quoted.len() - 1).unwrap_or_default().to_owned()
}

impl Gateway {
    /// The template with a message in it. What is in a value stays as it is.
    fn fill(&self, template: &str, (id, number, text): (&str, &str, &str), write: fn(&str) -> String) -> String {
        let values = [("{number}", number), ("{text}", text), ("{sender}", self.sender.as_str()), ("{id}", id)];
        let (mut out, mut rest) = (String::with_capacity(template.len() + 2 * text.len()), template);
        while let Some(at) = rest.find('{') {
            let (before, from) = rest.split_at(at);
            out.push_str(before);
            let found = values.iter().find(|(name, _)| from.starts_with(name));
            let (written, length) =
                found.map_or_else(|| ("{".to_owned(), 1), |(name, value)| (write(value), name.len()));
            out.push_str(&written);
            rest = from.get(length..).unwrap_or_default();
        }
        out + rest
    }

    /// Hands a message over; `id` is the same however often it is sent.
    pub(crate) async fn send(&self, id: &str, number: &str, text: &str) -> Result<(), Failure> {
        let message = (id, number, text);
        let path = self.fill(&self.path, message, percent);
        let headers = self.fill(&self.headers, message, str::to_owned);
        let body = self.fill(&self.body, message, if self.is_form { percent } else { escaped });
        let mut connection = Connection::bounded(self.address.clone(), ANSWER_BYTES_MAX);
        let answer = connection.call(&self.method, &path, &headers, body.as_bytes(), ANSWERED_WITHIN).await;
        let answer = answer.map_err(|error| Failure::Passing(error.plainly(&self.address)))?;
        self.judged(answer.status, &String::from_utf8_lossy(answer.body))
    }

    /// What an answer means for the message. Only what the configuration calls a refusal ends it: all else may be about our account.
    fn judged(&self, status: u16, said: &str) -> Result<(), Failure> {
        let plain = without_blanks(said);
        let why = || format!("the gateway responded with {status}: {}", said.trim());
        if self.refused.iter().any(|text| plain.contains(text)) {
            Err(Failure::Refused(why()))
        } else if (200..300).contains(&status) && plain.contains(&self.taken) {
            Ok(())
        } else {
            Err(Failure::Passing(why()))
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpListener;

    use super::*;

    /// Sends a message to a gateway of the test's own that answers so; what it was asked, and what came of it.
    async fn sent(mut config: config::Sms, answer: &str) -> (String, Result<(), Failure>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        config.url = config.url.replace("GATEWAY", &format!("http://{}", listener.local_addr().unwrap()));
        let gateway = set_up(&config).unwrap().unwrap();
        let answering = async {
            let (mut stream, _) = listener.accept().await.unwrap();
            let mut asked = Vec::new();
            while !asked.ends_with(b"END") {
                assert!(stream.read_buf(&mut asked).await.unwrap() > 0);
            }
            stream.write_all(answer.as_bytes()).await.unwrap();
            String::from_utf8(asked).unwrap()
        };
        let (sent, asked) = tokio::join!(gateway.send("mal_1", "+4915123456789", "\"Ja\" & {number}\\"), answering);
        (asked, sent)
    }

    fn answer(status: &str, body: &str) -> String {
        format!("HTTP/1.1 {status}\r\ncontent-length: {}\r\n\r\n{body}", body.len())
    }

    /// As Twilio's interface wants it.
    fn form() -> config::Sms {
        config::Sms {
            url: "GATEWAY/Messages.json".to_owned(),
            headers: vec!["Content-Type: application/x-www-form-urlencoded".to_owned()],
            body: "To={number}&From={sender}&Body={text}&x=END".to_owned(),
            sender: "Play House".to_owned(),
            refused: vec!["\"code\": 21211".to_owned()],
            ..config::Sms::default()
        }
    }

    /// As Vonage's does.
    fn json() -> config::Sms {
        config::Sms {
            url: "GATEWAY?ref={id}".to_owned(),
            headers: vec!["X-Ref: {id}".to_owned()],
            body: r#"{"to": "{number}", "text": "{text}", "none": {}}END"#.to_owned(),
            taken: "\"status\": \"0\"".to_owned(),
            refused: vec!["\"status\": \"7\"".to_owned()],
            ..config::Sms::default()
        }
    }

    #[tokio::test]
    async fn a_message_is_told_as_each_gateway_wants_it() {
        let (asked, sent) = sent(form(), &answer("201 Created", "{}")).await;
        assert!(sent.is_ok() && asked.starts_with("POST /Messages.json HTTP/1.1\r\n"), "{asked}");
        let body = "To=%2B4915123456789&From=Play%20House&Body=%22Ja%22%20%26%20%7Bnumber%7D%5C&x=END";
        assert!(asked.contains("\r\ncontent-type: application/x-www-form-urlencoded\r\n"), "{asked}");
        assert!(asked.ends_with(body), "{asked}");
        let (asked, sent) = self::sent(json(), &answer("200 OK", r#"{"messages":[{"status":"0"}]}"#)).await;
        assert!(sent.is_ok() && asked.starts_with("POST /?ref=mal_1 HTTP/1.1\r\n"), "{asked}");
        assert!(asked.contains("\r\nx-ref: mal_1\r\n"), "{asked}");
        assert!(
            asked.ends_with(r#"{"to": "+4915123456789", "text": "\"Ja\" & {number}\\", "none": {}}END"#),
            "{asked}"
        );
    }

    #[tokio::test]
    async fn only_an_answer_about_the_number_ends_a_message() {
        for (config, status, body) in [
            (form(), "400 Bad Request", r#"{"code":21211,"message":"not a valid phone number"}"#),
            (json(), "200 OK", r#"{"messages": [{"status": "7"}]}"#),
        ] {
            let (_, sent) = sent(config, &answer(status, body)).await;
            assert!(matches!(sent, Err(Failure::Refused(_))), "{body}");
        }
        for (config, status, body) in [
            (form(), "401 Unauthorized", r#"{"code":20003}"#),
            (form(), "429 Too Many Requests", ""),
            (json(), "200 OK", r#"{"messages": [{"status": "4"}]}"#),
            (json(), "302 Found", r#"{"messages": [{"status": "0"}]}"#),
        ] {
            let (_, sent) = sent(config, &answer(status, body)).await;
            assert!(matches!(sent, Err(Failure::Passing(_))), "{status} {body}");
        }
    }
}
