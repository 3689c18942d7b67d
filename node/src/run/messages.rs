//! Starts the tasks that send messages while this node is the leader. Each channel has its own task, so a hanging SMS
//! gateway does not delay e-mail.

use bytes::Bytes;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use api::{Api, BlockingPool, ProblemKind, PushConfig, Tokens};
use booking::Request;
use booking::command::Subscribe;
use booking::messages::Message;
use booking::messages::consent::SubscriptionId;
use booking::messages::contacts::{Channel, phone_number};
use composer::{Composer, Email, Links, PendingEmail, held_until};
use effects::{CallError, RetryPolicy, SendError};
use raft::{Clock, Cluster, SystemClock, Tasks};

use crate::alerts::HealthWatch;
use crate::config::{Config, ConfigErrors, Mail, Push};
use crate::mail::{Mailer, MailerSource, StoredPictures};
use crate::push::{self, PushOutcome};
use crate::sms::{Gateway, SmsOutcome};

/// The configured channels other than e-mail. Messages for a channel that is not configured stay in the outbox, where
/// `usher mails` shows them.
pub(super) struct MessageTransports {
    gateway: Option<(Gateway, RetryPolicy)>,
    push: Option<PushConfig>,
}

impl MessageTransports {
    pub(super) fn set_up(config: &Config) -> Result<Self, ConfigErrors> {
        let Push { contact, services } = config.push.clone();
        Ok(Self {
            gateway: crate::sms::set_up(&config.sms)?.map(|gateway| (gateway, crate::sms::retry_policy(&config.sms))),
            push: (!contact.is_empty()).then_some(PushConfig { services, contact }),
        })
    }

    /// Spawns one sending task for each configured channel.
    pub(super) fn spawn(self, tasks: &Tasks, cluster: &Cluster, composer: &Composer, tokens: Arc<Tokens>) {
        if let Some((gateway, policy)) = self.gateway {
            tasks.spawn(send_texts(cluster.clone(), composer.clone(), gateway, policy));
        }
        if let Some(config) = self.push {
            tasks.spawn(send_notifications(cluster.clone(), composer.clone(), tokens, config));
        }
    }
}

fn no_longer_relevant() -> CallError {
    CallError::Refused(booking::messages::NO_LONGER_RELEVANT.to_owned())
}

/// Spawns the tasks for alerts and for the outbox. Each has its own connections, so that a mailing delays no alert.
pub(super) fn spawn_mail(
    config: &Mail,
    tasks: &Tasks,
    cluster: &Cluster,
    api: &Api,
    health: HealthWatch,
) -> Result<(), ConfigErrors> {
    let mailers = || MailerSource::new(config, cluster.clone(), api.tokens());
    tasks.spawn(health.run(mailers()?));
    tasks.spawn(follow_mail_server(cluster.clone(), api.composer(), mailers()?));
    Ok(())
}

/// Sends e-mails through whichever mail server is set. After a change it starts again from the state, like a new
/// leader.
async fn follow_mail_server(cluster: Cluster, composer: Composer, mut mailers: MailerSource) {
    loop {
        let (mailer, policy) = mailers.next_mailer().await;
        tokio::select! {
            () = mailers.replaced() => {}
            () = Box::pin(send_mails(cluster.clone(), composer.clone(), mailer, policy)) => {}
        }
    }
}

/// Sends e-mails while this node is the leader.
pub(crate) async fn send_mails(cluster: Cluster, composer: Composer, mailer: Mailer, policy: RetryPolicy) {
    let renderers = BlockingPool::new("e-mails", policy.calls_max).with_lowest_priority();
    let sender =
        &EmailSender { cluster: cluster.clone(), composer, mailer, renderers, last_pictures: Mutex::default() };
    let send = |message: Arc<Message>| async move { sender.send(&message).await };
    tokio::join!(
        effects::send_messages(cluster, Channel::Email, send, held_until, policy),
        sender.mailer.close_unused_connections(),
    );
}

type HashedFile = ([u8; 32], Bytes);

struct EmailSender {
    cluster: Cluster,
    composer: Composer,
    mailer: Mailer,
    renderers: BlockingPool,
    /// The last logo and poster, by `Content-ID`. All e-mails of a mailing have the same, which are then read once.
    last_pictures: Mutex<BTreeMap<&'static str, HashedFile>>,
}

impl EmailSender {
    async fn send(&self, message: &Message) -> Result<(), SendError> {
        // The state's read guard is released at the end of this statement, before the slow work in `finish`.
        let pending = self.composer.email(&self.cluster.state(), message, self.cluster.now_ms());
        let mut pending = pending.ok_or_else(no_longer_relevant)?;
        let broken_template = pending.broken_template.take();
        let report = async {
            if let Some(report) = broken_template {
                api::report_broken_template(&self.cluster, report).await;
            }
        };
        let send = async {
            let email = self.finish(pending).await?;
            let mut pictures = StoredPictures::new();
            for (id, hash) in email.stored_pictures() {
                pictures.extend(self.picture(id, hash).await.map(|bytes| (id, bytes)));
            }
            self.mailer.send(&message.id.to_string(), &message.to, email, pictures).await
        };
        tokio::join!(Box::pin(send), Box::pin(report)).0
    }

    /// Renders the e-mail's codes and PDFs, on threads that yield to those that serve buyers.
    async fn finish(&self, pending: PendingEmail) -> Result<Email, CallError> {
        if !pending.has_files_to_render() {
            return Ok(pending.finish());
        }
        self.renderers.run(move || pending.finish()).await.map_err(|problem| {
            if problem.kind() == ProblemKind::RateLimited {
                CallError::Busy(problem.message().to_owned())
            } else {
                CallError::Refused("the attachments could not be made".to_owned())
            }
        })
    }

    /// `None` if no reachable node has the file. The e-mail is then sent without the picture.
    async fn picture(&self, id: &'static str, hash: [u8; 32]) -> Option<Bytes> {
        let last_pictures = || self.last_pictures.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, bytes)) = last_pictures().get(id).filter(|(cached, _)| *cached == hash) {
            return Some(bytes.clone());
        }
        let bytes = self.cluster.file(hash).await.ok()??;
        last_pictures().insert(id, (hash, bytes.clone()));
        Some(bytes)
    }
}

async fn send_texts(cluster: Cluster, composer: Composer, gateway: Gateway, policy: RetryPolicy) {
    let shared = Arc::new((cluster.clone(), composer, gateway));
    let send = move |message: Arc<Message>| {
        let shared = Arc::clone(&shared);
        async move {
            let (cluster, composer, gateway) = &*shared;
            let short = composer.short_message(&cluster.state(), &message, Links::Shown, cluster.now_ms());
            let text = short.ok_or_else(no_longer_relevant)?.sms_text();
            let number = phone_number(&message.to).unwrap_or_default();
            let id = SubscriptionId::from_phone(message.organization.unwrap_or_default(), number);
            let is_wanted = cluster.state().is_subscribed(id);
            if is_wanted && gateway.send(&message.id.to_string(), number, &text).await? == SmsOutcome::Accepted {
                return Ok(());
            }
            let stopped = cluster.propose(None, Request::from_node(Subscribe { id, subscribed: false })).await;
            stopped.map_err(|error| CallError::Transient(error.to_string()))?;
            Err(CallError::Refused("the customer has replied STOP".to_owned()).into())
        }
    };
    effects::send_messages(cluster, Channel::Sms, send, held_until, policy).await;
}

async fn send_notifications(cluster: Cluster, composer: Composer, tokens: Arc<Tokens>, config: PushConfig) {
    let shared = Arc::new((cluster.clone(), composer, tokens, config));
    let send = move |message: Arc<Message>| {
        let shared = Arc::clone(&shared);
        async move {
            let (cluster, composer, tokens, config) = &*shared;
            let notification =
                api::build_notification(cluster, composer, tokens, config, &message, SystemClock.wall_ms())
                    .ok_or_else(no_longer_relevant)?;
            match push::send(&notification).await? {
                PushOutcome::Accepted => Ok(()),
                PushOutcome::Gone => {
                    api::remove_push_subscription(cluster, &message).await;
                    Err(CallError::Refused("the browser no longer accepts notifications".to_owned()).into())
                }
            }
        }
    };
    effects::send_messages(cluster, Channel::Push, send, held_until, RetryPolicy::MESSAGES).await;
}
