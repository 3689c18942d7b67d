//! The state that all handlers share, and their common ways to read the cluster's state and propose commands.

use std::borrow::Borrow;
use std::ops::Deref;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use axum::handler::Handler as _;
use booking::ids::OrganizationId;
use booking::messages::contacts::Channel;
use booking::{Payload, ReplyType, Request, State};
use futures_util::{FutureExt as _, TryFutureExt as _};
use raft::{Cluster, CommandResult};

use crate::catalogue::CatalogueState;
use crate::config::Config;
use crate::customers::indexes::CustomerIndexes;
use crate::export::progress::Exports;
use crate::finance::FinanceState;
use crate::http::error::Error;
use crate::http::idempotency;
use crate::http::metrics::Metrics;
use crate::http::outcome::Written;
use crate::http::problem::{Kind, Problem};
use crate::http::read_request::Consistency;
use crate::http::response::StateView;
use crate::http::tokens::Tokens;
use crate::http::write_request::WriteRequest;
use crate::http::{Hooks, HttpState};
use crate::identity::{self, IdentityState};
use crate::messages::MessagesState;
use crate::operations::OperationsState;
use crate::selling::{self, SellingState};
use crate::site::{self, SiteState};

/// The feature functions that the HTTP layer calls. They are passed in because the `http` module must not import the
/// features.
const HOOKS: Hooks = Hooks {
    fallback: |request, app| site::ui::fallback.call(request, app),
    queue_fast_path: selling::queues::shortcut::try_respond,
    widget_site_check: selling::widget::access::site_check,
    verify_access_token: |app, token| Ok(identity::openid::access::verify(app, token)?.access_token()),
};

/// The fields of [`App`]. State that belongs to a feature goes into the struct of its folder.
pub(crate) struct Inner {
    pub(crate) cluster: Cluster,
    pub(crate) config: Config,
    pub(crate) tokens: Arc<Tokens>,
    pub(crate) metrics: Metrics,
    pub(crate) http: HttpState,
    pub(crate) catalogue: CatalogueState,
    pub(crate) selling: SellingState,
    pub(crate) customers: CustomerIndexes,
    pub(crate) finance: FinanceState,
    pub(crate) messages: MessagesState,
    pub(crate) identity: IdentityState,
    pub(crate) exports: Exports,
    pub(crate) operations: OperationsState,
    pub(crate) site: SiteState,
}

/// The state shared by all handlers; cheap to clone.
///
/// The trait object halves the time to type-check this crate. Without it, the compiler proves again for every handler
/// that each field, down to openraft's types, is `Send` and `Sync`.
#[derive(Clone)]
pub(crate) struct App(Arc<dyn Borrow<Inner> + Send + Sync>);

impl Deref for App {
    type Target = Inner;
    fn deref(&self) -> &Inner {
        (*self.0).borrow()
    }
}

impl App {
    pub(crate) fn new(config: Config, cluster: Cluster) -> Result<Self, Error> {
        if config.secret.len() < 16 {
            return Err(Error::Secret);
        }
        let http = HttpState::new(&config, HOOKS)?;
        let (former, shared) = (&config.former_secrets, cluster.secret_is_shared());
        let tokens = Arc::new(Tokens::with_former_secrets(&config.secret, former, shared, config.clock.clone()));
        let selling = SellingState::new(&config, &cluster)?;
        let catalogue = CatalogueState::new(&config, &cluster, &selling.hub)?;
        let messages = MessagesState::new(&config, &tokens, &selling.fonts);
        if config.trace_one_in.is_some() {
            cluster.enable_timeline();
        }
        let app = Self(Arc::new(Inner {
            tokens,
            metrics: Metrics::new(),
            http,
            catalogue,
            selling,
            customers: CustomerIndexes::default(),
            finance: FinanceState::new(),
            messages,
            identity: IdentityState::new(),
            exports: Exports::default(),
            operations: OperationsState::default(),
            site: SiteState { files: site::ui::Files::new(config.web_ui.0) },
            cluster,
            config,
        }));
        // A weak reference avoids a cycle, since the app owns the cluster handle.
        let weak = Arc::downgrade(&app.0);
        app.cluster.set_app_handler(move |question| {
            weak.upgrade()
                .map_or_else(Vec::new, |inner| crate::operations::cluster::handle_node_query(&Self(inner), question))
        });
        Ok(app)
    }

    /// Generates an id for a new record, from the current cluster time.
    pub(crate) fn mint<Id>(&self, make_id: fn(u64, u128) -> Id) -> Id {
        self.http.ids.mint(self.now_ms(), make_id)
    }

    /// Whether this node is stopping or out of service, and so should get no new requests.
    pub(crate) fn is_draining(&self) -> bool {
        self.operations.stopping.load(Ordering::Relaxed) || self.operations.out_of_service.load(Ordering::Relaxed)
    }

    /// Whether buyers can choose this channel. Without a mail server, as in a demo, all channels are offered.
    pub(crate) fn offers_channel(&self, channel: Channel) -> bool {
        let state = self.cluster.state();
        let is_available = self.config.sends(&state, channel) || !self.config.sends(&state, Channel::Email);
        is_available && state.supports_contacts()
    }

    /// Fails if the node's memory is nearly full. Call this in handlers that grow the state permanently. Sales do not
    /// call it, so they continue.
    pub(crate) fn must_have_memory(&self) -> Result<(), Problem> {
        if self.operations.memory_full.load(Ordering::Relaxed) {
            let full = "the node's memory is nearly full, so it accepts no further showtimes, seating plans, pictures or vouchers";
            return Err(Kind::Conflict.detail(full));
        }
        Ok(())
    }

    /// Waits until this node's state is as up to date as required, and locks it for reading. A handler that has more
    /// to await drops the lock at once: the state is no older when it is locked again.
    pub(crate) async fn read(&self, consistency: Consistency) -> Result<StateView<'_>, Problem> {
        if consistency == Consistency::Linearizable {
            self.cluster.linearizable().await?;
        }
        Ok(StateView(self.cluster.state()))
    }

    /// Carries out a command, fails if it is rejected, and waits until this node's state shows its effect.
    pub(crate) fn write<C: Payload>(
        &self,
        request: &WriteRequest,
        tenant: impl Into<Option<OrganizationId>>,
        command: C,
    ) -> impl Future<Output = Result<Written<C::Reply>, Problem>> {
        self.commit(request, tenant, command).and_then(move |written| async move {
            self.catch_up(written.index).await?;
            Ok(written)
        })
    }

    /// Like [`App::write`], but this node's state may still lack the effect. Only for a response that does not read it.
    pub(crate) fn commit<C: Payload>(
        &self,
        request: &WriteRequest,
        tenant: impl Into<Option<OrganizationId>>,
        command: C,
    ) -> impl Future<Output = Result<Written<C::Reply>, Problem>> {
        self.propose(request, tenant, command).map(|result| Written::new(result?))
    }

    /// Like [`App::commit`], for a caller that handles rejections itself. `tenant` selects the organization's queue, so
    /// that one organization's load cannot delay the others.
    pub(crate) fn propose<C: Payload>(
        &self,
        request: &WriteRequest,
        tenant: impl Into<Option<OrganizationId>>,
        command: C,
    ) -> impl Future<Output = Result<CommandResult<C::Reply>, Problem>> {
        // Built outside the future, which would otherwise reserve space for the command until the result arrives.
        let keyed = request.idempotency().map(|key| Box::new(request.command_request(key, command).untyped()));
        self.propose_keyed(keyed, tenant.into())
    }

    /// Like [`App::propose`], for a request whose body contains a secret.
    pub(crate) fn propose_secret<C: Payload>(
        &self,
        request: &WriteRequest,
        tenant: impl Into<Option<OrganizationId>>,
        command: C,
    ) -> impl Future<Output = Result<CommandResult<C::Reply>, Problem>> {
        let key = request.secret_idempotency(self);
        self.propose_keyed(key.map(|key| Box::new(request.command_request(key, command).untyped())), tenant.into())
    }

    /// Separate from `propose`, so that it is compiled once for each type of reply and not for each command.
    async fn propose_keyed<R: ReplyType>(
        &self,
        keyed: Result<Box<Request>, Problem>,
        tenant: Option<OrganizationId>,
    ) -> Result<CommandResult<R>, Problem> {
        Ok(self.cluster.propose_untyped(tenant, &*keyed?).await?.typed()?)
    }

    /// Looks something up in the state. On a miss, waits until this node has caught up and tries again, because the
    /// caller may have just created the resource through another node.
    pub(crate) async fn find<T>(&self, lookup: impl Fn(&State) -> Option<T>) -> Result<Option<T>, Problem> {
        if let Some(found) = lookup(&self.cluster.state()) {
            return Ok(Some(found));
        }
        self.cluster.linearizable().await?;
        Ok(lookup(&self.cluster.state()))
    }

    /// Like [`App::find`], but fails with 404 if the resource does not exist.
    pub(crate) async fn must_find<T>(&self, lookup: impl Fn(&State) -> Option<T>) -> Result<T, Problem> {
        self.find(lookup).await?.ok_or_else(|| Kind::NotFound.problem())
    }

    /// Waits until this node has applied the log entry at `index`. A response to a command may read the state only
    /// after this, because a follower gets the leader's reply before it applies the command itself.
    pub(crate) async fn catch_up(&self, index: u64) -> Result<(), Problem> {
        self.cluster.wait_applied(index, CATCH_UP_TIMEOUT).await?;
        Ok(())
    }

    /// Looks something up once this node has applied the log entry at `index`.
    pub(crate) async fn find_after<T>(&self, index: u64, lookup: impl Fn(&State) -> Option<T>) -> Result<T, Problem> {
        self.catch_up(index).await?;
        self.find_written(lookup)
    }

    /// Looks up what must exist after an [`App::write`].
    #[track_caller]
    pub(crate) fn find_written<T>(&self, lookup: impl Fn(&State) -> Option<T>) -> Result<T, Problem> {
        // A closure would make this line the problem's origin.
        let Some(found) = lookup(&self.cluster.state()) else { return Err(Kind::Internal.problem()) };
        Ok(found)
    }

    /// Cluster time as this node knows it. Use it for everything that the rules decide.
    pub(crate) fn now_ms(&self) -> u64 {
        self.cluster.now_ms()
    }

    /// Wall-clock time. Use it for authenticator codes and for timestamps that clients compare with their own clocks.
    pub(crate) fn wall_ms(&self) -> u64 {
        self.config.clock.0.wall_ms()
    }
}

/// How long a lagging node may take to catch up before a request fails.
pub(crate) const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(2);

/// 128 cryptographically secure random bits. Uses a thread-local generator seeded by the operating system, which saves
/// a system call on every request.
pub(crate) fn random_u128() -> u128 {
    rand::random()
}

/// Wraps a command that the node itself proposes. A generated idempotency key makes it take effect once, however often
/// it is forwarded to the leader.
pub(crate) fn idempotent_node_request<C>(command: C) -> Request<C> {
    Request { idempotency: Some(idempotency::minted()), ..Request::from_node(command) }
}
