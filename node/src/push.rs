//! Notifications handed to the push services of browsers. Where they go was checked when they were written (`api::Push`); a redirect
//! is not followed, and an answer is short or none.

use std::time::Duration;

use api::Notification;
use client::{Address, Connection};
use effects::Failure;

/// Time for an answer.
const ANSWERED_WITHIN: Duration = Duration::from_secs(10);
/// Bytes of an answer.
const ANSWER_BYTES_MAX: usize = 16 << 10;

/// What came of a notification.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Sent {
    /// The push service took it.
    Taken,
    /// It does not know the browser any more.
    Gone,
}

/// Hands a notification over.
pub(crate) async fn send(notification: &Notification) -> Result<Sent, Failure> {
    let endpoint = &notification.endpoint;
    let address = Address { tls: true, host: endpoint.host.clone(), port: endpoint.port };
    let mut connection = Connection::bounded(address.clone(), ANSWER_BYTES_MAX);
    let (headers, body) = (&notification.headers, &notification.body);
    let answer = connection.call("POST", &endpoint.path, headers, body, ANSWERED_WITHIN).await;
    let answer = answer.map_err(|error| Failure::Passing(error.plainly(&address)))?;
    judged(answer.status)
}

/// RFC 8030 section 5, and what push services say besides.
fn judged(status: u16) -> Result<Sent, Failure> {
    match status {
        200..=299 => Ok(Sent::Taken),
        404 | 410 => Ok(Sent::Gone),
        400 | 413 => Err(Failure::Refused(format!("the push service responded with {status}"))),
        // Our signature, our pace, or its trouble.
        _ => Err(Failure::Passing(format!("the push service responded with {status}"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_that_is_gone_is_told_from_one_that_is_busy() {
        assert_eq!(
            (judged(201).unwrap(), judged(410).unwrap(), judged(404).unwrap()),
            (Sent::Taken, Sent::Gone, Sent::Gone)
        );
        assert!(matches!(judged(413), Err(Failure::Refused(_))));
        for status in [302, 403, 429, 500] {
            assert!(matches!(judged(status), Err(Failure::Passing(_))), "{status}");
        }
    }
}
