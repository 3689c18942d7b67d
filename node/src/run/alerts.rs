//! Watches the cluster's health, and e-mails alerts straight to the mail server. They bypass the outbox, which needs a
//! majority, and its limits and pauses.

use api::HealthWatch;
use effects::{CallError, SendError};

use crate::mail::{Mailer, MailerSource};

/// Runs until the future is dropped.
pub(super) async fn run(watch: HealthWatch, mut mailers: MailerSource) {
    let send = async {
        loop {
            let (mailer, _) = mailers.next_mailer().await;
            tokio::select! {
                () = mailers.replaced() => {}
                () = send_alerts(&watch, &mailer) => {}
            }
        }
    };
    tokio::select! {
        () = watch.observe() => {}
        () = send => {}
    }
}

async fn send_alerts(watch: &HealthWatch, mailer: &Mailer) {
    let send = |id: String, to: String, email| async move {
        match Box::pin(mailer.send(&id, &to, email, Vec::new())).await {
            Ok(()) => true,
            Err(SendError::Message(CallError::Refused(_))) => {
                tracing::warn!("the mail server refuses the address of an operator, or one in alerts.to");
                true
            }
            Err(_) => false,
        }
    };
    tokio::join!(watch.send_alerts(send), mailer.close_unused_connections());
}
