//! THE ROUTE TABLE: a row for each handler, with what it asks of its caller and the class that limits and metrics know it
//! by. All else is said once, in the `#[utoipa::path]` attribute of the handler: method, path, what it takes and answers,
//! its description. `dispatch`, the edge, the log, the metrics and the OpenAPI document read both from here.
//!
//! A handler without a row is reported as never used, a row without a handler or a column does not compile.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::LazyLock;

use axum::handler::Handler as _;
use axum::http::{HeaderMap, Method};
use percent_encoding::percent_decode_str;
use utoipa::OpenApi;
use utoipa::openapi::path::{Operation, PathItem};
use utoipa::openapi::{OpenApi as Document, RefOr, Response};

use crate::dispatch::Handler;
use crate::metrics::Class;
use crate::reading::accepts;
use crate::rights::Needs::{self, Nothing, Secret, SignedIn, Token};
use crate::rights::{ANY, AUDIT, CATALOGUE, CLUSTER, KEYS, MAILS, MEMBERS, ORDERS, RETRIED, SCAN, SCANNED, SEEN, SELL};

/// A row as it is written.
struct Row {
    described: fn() -> Document,
    needs: Needs,
    class: Class,
    handler: Handler,
}

macro_rules! rows {
    ($($($handler:ident)::+ $needs:ident $class:ident,)*) => {
        const ROWS: &[Row] = &[$({
            // A document of this handler alone: utoipa finds the attribute by the handler's name.
            #[derive(OpenApi)]
            #[openapi(paths(crate::$($handler)::+))]
            struct Alone;
            Row {
                described: Alone::openapi,
                needs: $needs,
                class: Class::$class,
                handler: |request, app| crate::$($handler)::+.call(request, app),
            }
        },)*];
    };
}

rows! {
    // What is on, and where.
    venues::create                           CATALOGUE Change,
    venues::list                             Nothing   Read,
    venues::read                             Nothing   Read,
    venues::update                           CATALOGUE Change,
    venues::notes::read                      Nothing   Read,
    venues::notes::write                     CATALOGUE Change,
    venues::views::read                      Nothing   Read,
    venues::views::write                     CATALOGUE Change,
    venues::delete                           CATALOGUE Change,
    plans::create                            CATALOGUE Change,
    plans::list                              Nothing   Read,
    plans::generate                          CATALOGUE Change,
    plans::read                              Nothing   Read,
    plans::delete                            CATALOGUE Change,
    plans::export::read                      SEEN      Read,
    plans::geometry::read                    Nothing   Read,
    events::create                           CATALOGUE Change,
    events::list                             Nothing   Read,
    events::read                             Nothing   Read,
    events::check::read                      SEEN      Read,
    programme::jsonld::read                  Nothing   Read,
    brand::read                              Nothing   Read,
    brand::update                            CATALOGUE Change,
    widget::read                             Nothing   Read,
    widget::sites::read                      SEEN      Read,
    widget::sites::replace                   CATALOGUE Change,
    example::read                            SEEN      Read,
    example::create                          CATALOGUE Change,
    example::delete                          CATALOGUE Change,
    letters::editor::list                    CATALOGUE Read,
    letters::editor::read                    CATALOGUE Read,
    letters::editor::save                    CATALOGUE Change,
    letters::editor::reset                   CATALOGUE Change,
    letters::editor::put_into_use            CATALOGUE Change,
    letters::editor::test                    CATALOGUE Change,
    letters::editor::preview                 CATALOGUE Read,
    letters::editor::page                    Token     Read,
    programme::calendar::read                Nothing   Read,
    programme::atom::read                    Nothing   Read,
    programme::sitemap::read                 Nothing   Other,
    programme::page::read                    Nothing   Other,
    events::words::categories                Nothing   Read,
    events::update                           CATALOGUE Change,
    events::delete                           CATALOGUE Change,
    images::create                           CATALOGUE Change,
    images::list                             SEEN      Read,
    images::read                             SEEN      Read,
    images::looks::update                    CATALOGUE Change,
    images::download::file                   Nothing   Other,
    showtimes::create                        CATALOGUE Change,
    showtimes::list                          Nothing   Read,
    showtimes::series::create                CATALOGUE Change,
    showtimes::by_start::list                Nothing   Read,
    showtimes::read                          Nothing   Read,
    showtimes::update                        CATALOGUE Change,
    showtimes::delete                        CATALOGUE Change,
    showtimes::moving::change                CATALOGUE Change,
    blocks::create                           CATALOGUE Change,
    blocks::list                             SEEN      Read,
    blocks::delete                           CATALOGUE Change,
    availability::read                       Nothing   Seats,
    seats::read                              Nothing   Seats,
    live::upgrade                            Nothing   Live,
    search::search                           Nothing   Search,
    search::suggestions                      Nothing   Search,

    // From a hold to a ticket, and back.
    queues::read                             Nothing   Queue,
    queues::joining::join                    Nothing   Queue,
    queues::links::ask                       Nothing   Change,
    queues::settings::read                   ORDERS    Read,
    queues::settings::write                  SELL      Change,
    holds::place                             Nothing   PlaceHold,
    showtimes::voucher::look                 Nothing   PlaceHold,
    holds::active::list                      ORDERS    Read,
    holds::read                              Token     LookUp,
    holds::release                           Token     ChangeHold,
    holds::extend                            Token     ChangeHold,
    orders::place                            Token     PlaceOrder,
    orders::options::read                    Token     LookUp,
    books::shop::offer                       Nothing   Read,
    books::shop::order                       Nothing   Change,
    books::shop::balance                     Nothing   LookUp,
    orders::list                             ORDERS    Read,
    orders::read                             Token     LookUp,
    orders::csv::export                      ORDERS    Read,
    orders::sales::read                      ORDERS    Read,
    orders::desk::update                     Token     Change,
    orders::cancel                           Token     Change,
    orders::refunds::create                  Token     Change,
    orders::refunds::preview                 Token     Change,
    letters::find                            Nothing   Change,
    letters::sale::ask                       Nothing   Change,
    letters::of_order                        ORDERS    LookUp,
    letters::send                            SELL      Change,
    contacts::of_order                       Token     Change,
    contacts::of_entry                       Token     Change,
    tickets::list                            Token     LookUp,
    tickets::csv::export                     ORDERS    Read,
    tickets::calendar::read                  Token     LookUp,
    tickets::read                            Token     LookUp,
    tickets::keys::list                      Nothing   Read,
    tickets::keys::create                    KEYS      Change,
    wallets::add                             Token     Change,
    wallets::settings::read                  KEYS      Read,
    wallets::settings::save_apple            KEYS      Change,
    wallets::settings::remove_apple          KEYS      Change,
    wallets::settings::save_google           KEYS      Change,
    wallets::settings::remove_google         KEYS      Change,
    wallets::apple::service::download        Secret    LookUp,
    wallets::apple::service::latest          Secret    LookUp,
    wallets::apple::service::register        Secret    Change,
    wallets::apple::service::unregister      Secret    Change,
    wallets::apple::service::updated         Secret    LookUp,
    wallets::apple::service::log             Secret    Other,
    door::transfer                           Token     Change,
    door::history::list                      SCANNED   LookUp,
    door::scan                               SCAN      Change,
    door::uploads::upload                    SCAN      Change,
    door::attendance::read                   SCAN      Read,
    door::list::read                         SCAN      Read,
    showtimes::briefing::read                SCANNED   Read,
    showtimes::briefing::write               SELL      Change,
    waitlist::join                           Nothing   Change,
    waitlist::staff::read                    ORDERS    Read,
    waitlist::staff::update                  CATALOGUE Change,
    waitlist::staff::list                    ORDERS    Read,
    waitlist::staff::export                  ORDERS    Read,
    waitlist::extra::list                    ORDERS    Read,
    waitlist::extra::invite                  SELL      Change,
    waitlist::read                           Token     Read,
    waitlist::update                         Token     Change,
    waitlist::leave                          Token     Change,
    waitlist::confirm                        Token     Change,
    waitlist::staff::offer                   SELL      Change,
    letters::messages::audience              ORDERS    Read,
    letters::messages::send                  SELL      Change,
    letters::messages::list                  ORDERS    Read,
    letters::messages::preview               SELL      Change,
    letters::messages::stop                  SELL      Change,
    letters::settings::read                  SEEN      Read,
    letters::settings::update                CATALOGUE Change,
    moving::create                           SELL      Change,
    moving::read                             ORDERS    Read,
    moving::send                             SELL      Change,
    privacy::erase                           SELL      Change,
    privacy::read                            SEEN      Read,
    privacy::update                          CATALOGUE Change,
    vouchers::create                         CATALOGUE Change,
    vouchers::bulk                           CATALOGUE Change,
    vouchers::list                           SEEN      Read,
    vouchers::read                           SEEN      Read,
    vouchers::update                         CATALOGUE Change,
    vouchers::delete                         CATALOGUE Change,
    showtimes::refunds::create               SELL      Change,
    showtimes::refunds::read                 SELL      Read,
    orders::reseating::create                SELL      Change,
    payments::webhook                        Secret    Change,
    merchants::webhook::receive              Secret    Change,
    merchants::method::read                  Nothing   Read,
    merchants::settings::read                KEYS      Read,
    merchants::settings::save_keys           KEYS      Change,
    merchants::settings::set_mode            KEYS      Change,
    merchants::trial::run                    KEYS      Change,
    merchants::disputes::list                ORDERS    Read,
    tasks::list                              SELL      Read,
    tasks::retry                             SELL      Change,
    tasks::resolve                           SELL      Change,

    // The desk and the books.
    reservations::create                     SELL      Change,
    reservations::list                       ORDERS    Read,
    orders::reissuing::create                SELL      Change,
    books::settling::pay_out                 SELL      Change,
    books::settling::pay                     SELL      Change,
    books::settling::payouts                 ORDERS    Read,
    books::settling::unpaid                  ORDERS    Read,
    books::tills::open                       SELL      Change,
    books::tills::list                       ORDERS    Read,
    books::tills::current                    ORDERS    Read,
    books::tills::read                       ORDERS    Read,
    books::tills::move_cash                  SELL      Change,
    books::tills::close                      SELL      Change,
    books::gifts::create                     SELL      Change,
    books::gifts::list                       ORDERS    Read,
    books::gifts::read                       ORDERS    Read,
    books::shop::settings                    ORDERS    Read,
    books::shop::set                         CATALOGUE Change,
    transfers::read                          ORDERS    Read,
    transfers::set                           CATALOGUE Change,
    transfers::awaited                       ORDERS    Read,
    transfers::statements::import            SELL      Change,
    transfers::credits::list                 ORDERS    Read,
    transfers::credits::create               SELL      Change,
    transfers::credits::decide               SELL      Change,
    books::invoices::settings                ORDERS    Read,
    books::invoices::set                     CATALOGUE Change,
    books::invoices::issue                   SELL      Change,
    books::invoices::of_order                ORDERS    Read,
    books::invoices::list                    ORDERS    Read,
    books::invoices::read                    ORDERS    Read,
    books::reports::read                     ORDERS    Read,
    books::reports::journal                  ORDERS    Read,
    books::schedule::read                    ORDERS    Read,
    books::schedule::set                     SELL      Change,

    // Other programs.
    changes::list                            ORDERS    Feed,
    changes::snapshot::read                  ORDERS    Read,
    webhooks::create                         KEYS      Change,
    webhooks::list                           KEYS      Read,
    webhooks::read                           KEYS      Read,
    webhooks::update                         KEYS      Change,
    webhooks::delete                         KEYS      Change,
    webhooks::new_secret                     KEYS      Change,
    webhooks::deliveries::list               KEYS      Read,
    webhooks::deliveries::read               KEYS      Read,
    webhooks::deliveries::resend             KEYS      Change,
    webhooks::deliveries::test               KEYS      Change,

    // Who people are.
    accounts::ask                            Nothing   SignIn,
    accounts::follow                         Nothing   SignIn,
    accounts::read                           SignedIn  Read,
    accounts::update                         SignedIn  Change,
    accounts::orders::list                   SignedIn  Read,
    accounts::password                       SignedIn  SignIn,
    accounts::delete                         SignedIn  SignIn,
    accounts::data::read                     SignedIn  Read,
    accounts::factor::offer                  SignedIn  Change,
    accounts::factor::take                   SignedIn  Change,
    accounts::factor::remove                 SignedIn  Change,
    accounts::passkeys::offer                SignedIn  Change,
    accounts::passkeys::add                  SignedIn  Change,
    accounts::passkeys::remove               SignedIn  Change,
    accounts::passkeys::challenge            Nothing   Change,
    accounts::passkeys::sign_in              Nothing   SignIn,
    accounts::factor::reset                  CLUSTER   Cluster,
    accounts::sessions::create               Nothing   SignIn,
    accounts::sessions::list                 SignedIn  Read,
    accounts::sessions::delete_others        SignedIn  SignIn,
    accounts::sessions::delete               SignedIn  Change,
    accounts::sessions::sign_out             Nothing   Change,
    accounts::members::list                  MEMBERS   Read,
    accounts::members::update                MEMBERS   Change,
    accounts::members::delete                Token     Change,
    accounts::members::transfer              MEMBERS   Change,
    accounts::members::invite                MEMBERS   Change,
    accounts::members::invitations           MEMBERS   Read,
    accounts::members::revoke                MEMBERS   Change,
    accounts::operators::list                CLUSTER   Cluster,
    accounts::operators::create              CLUSTER   Cluster,
    accounts::operators::delete              CLUSTER   Cluster,
    letters::outbox::list                    MAILS     Read,
    letters::outbox::retry                   RETRIED   Change,
    letters::unsubscribing::read             Nothing   Read,
    letters::unsubscribing::update           Nothing   Change,
    letters::unsubscribing::page             Nothing   Other,
    letters::unsubscribing::one_click        Nothing   Other,
    letters::quiet_hours::read               SEEN      Read,
    letters::quiet_hours::update             CATALOGUE Change,
    issuer::grants::list                     SignedIn  Read,
    issuer::grants::delete                   SignedIn  Change,

    // Tokens for programs. What these endpoints ask of their caller, RFC 6749 says: each asks for itself.
    issuer::clients::create                  KEYS      Change,
    issuer::clients::list                    KEYS      Read,
    issuer::clients::read                    KEYS      Read,
    issuer::clients::update                  KEYS      Change,
    issuer::clients::delete                  KEYS      Change,
    issuer::signing_keys::list               CLUSTER   Cluster,
    issuer::signing_keys::create             CLUSTER   Cluster,
    issuer::discovery::configuration         Nothing   Other,
    issuer::discovery::jwks                  Nothing   Other,
    issuer::authorize::ask                   Nothing   Other,
    issuer::authorize::answer                Nothing   SignIn,
    issuer::token::create                    Nothing   SignIn,
    issuer::userinfo::read                   Nothing   Other,
    issuer::userinfo::create                 Nothing   Other,
    issuer::introspect::create               Nothing   Other,
    issuer::revoke::create                   Nothing   Other,
    issuer::logout::read                     Nothing   Other,
    issuer::logout::create                   Nothing   Other,

    // Running it, and what it says of itself.
    keys::create                             KEYS      Change,
    keys::list                               KEYS      Read,
    keys::delete                             KEYS      Change,
    audit::list                              AUDIT     Read,
    audit::export                            AUDIT     Read,
    audit::list_any                          CLUSTER   Cluster,
    audit::export_any                        CLUSTER   Cluster,
    organizations::create                    CLUSTER   Change,
    organizations::list                      ANY       Read,
    cluster::read                            CLUSTER   Cluster,
    cluster::init                            Secret    Cluster,
    cluster::add                             CLUSTER   Cluster,
    cluster::remove                          CLUSTER   Cluster,
    cluster::promote                         CLUSTER   Cluster,
    cluster::drain                           CLUSTER   Cluster,
    cluster::transfer                        CLUSTER   Cluster,
    cluster::digest                          CLUSTER   Cluster,
    backup::download                         CLUSTER   Cluster,
    operation::healthz                       Nothing   Operation,
    operation::readyz                        Nothing   Operation,
    operation::metrics                       Nothing   Operation,
    docs::document                           Nothing   Read,
    docs::page                               Nothing   Other,
    docs::script                             Nothing   Other,
    docs::style                              Nothing   Other,
    docs::problem                            Nothing   Other,
    docs::home                               Nothing   Other,
}

/// A route: its row, with what the attribute of its handler says.
pub struct Route {
    row: &'static Row,
    pub method: Method,
    pub path: String,
    /// Media types that `Accept` must have one of; none if the answer has one form, which everybody gets.
    forms: Vec<String>,
}

/// [`ROUTES`] leaves out a row whose handler describes no operation, which a test notices by this number.
pub const ROW_COUNT: usize = ROWS.len();

/// All routes.
pub static ROUTES: LazyLock<Vec<Route>> = LazyLock::new(|| ROWS.iter().filter_map(Route::of).collect());

/// The routes at each path.
static PATHS: LazyLock<matchit::Router<Vec<&'static Route>>> = LazyLock::new(|| {
    let mut by_path: BTreeMap<&str, Vec<&'static Route>> = BTreeMap::new();
    for route in ROUTES.iter() {
        by_path.entry(&route.path).or_default().push(route);
    }
    let mut paths = matchit::Router::new();
    for (path, routes) in by_path {
        // A path that contradicts another is left out, which a test notices.
        drop(paths.insert(path, routes));
    }
    paths
});

/// Builds the table, so that the first request does not have to.
pub(crate) fn prepare() {
    LazyLock::force(&PATHS);
}

/// The parameters in a request's path, decoded; none if one of them is not UTF-8.
pub fn parameters(address: &str) -> Option<Vec<Cow<'_, str>>> {
    let found = PATHS.at(address).ok()?;
    found.params.iter().map(|(_, value)| percent_decode_str(value).decode_utf8().ok()).collect()
}

impl Route {
    fn of(row: &'static Row) -> Option<Self> {
        let (path, item) = (row.described)().paths.paths.into_iter().next()?;
        let (method, operation) = operation(item)?;
        Some(Self { row, method, path, forms: forms(operation) })
    }

    /// What answers its requests.
    pub(crate) fn handler(&self) -> Handler {
        self.row.handler
    }

    /// What it asks of its caller.
    pub(crate) fn needs(&self) -> Needs {
        self.row.needs
    }

    /// What limits and metrics know it by.
    pub(crate) fn class(&self) -> Class {
        self.row.class
    }

    /// An OpenAPI document of it alone, as its handler's attribute has it.
    pub(crate) fn described(&self) -> Document {
        (self.row.described)()
    }
}

fn operation(item: PathItem) -> Option<(Method, Operation)> {
    let PathItem { get, post, put, patch, delete, .. } = item;
    let methods = [Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE];
    methods.into_iter().zip([get, post, put, patch, delete]).find_map(|(method, operation)| Some((method, operation?)))
}

/// See [`Route::forms`]. Whoever takes JSON can read refusals at least, and answers without a body.
fn forms(operation: Operation) -> Vec<String> {
    const JSON: &str = "application/json";
    let answers = operation.responses.responses.into_iter().filter(|(status, _)| status.starts_with('2'));
    let forms = |answer| match answer {
        RefOr::T(Response { content, .. }) => content.into_keys().collect(),
        RefOr::Ref(_) => Vec::new(),
    };
    let answers: Vec<Vec<String>> = answers.map(|(_, answer)| forms(answer)).collect();
    if answers.iter().all(|forms| !forms.is_empty() && !forms.iter().any(|form| form == JSON)) {
        return Vec::new();
    }
    let others = answers.into_iter().flatten().filter(|form| form != JSON);
    std::iter::once(JSON.to_owned()).chain(others).collect()
}

/// Where a request leads.
#[derive(Clone, Copy)]
pub struct Target {
    /// The path as the table has it; `-` for files, pages of the web UI, and what is not there.
    pub path: &'static str,
    /// All routes at that path.
    pub(crate) routes: &'static [&'static Route],
    /// The one of them for the request's method.
    pub route: Option<&'static Route>,
}

impl Target {
    /// Looks a request's address up.
    pub fn of(method: &Method, address: &str) -> Self {
        let routes = PATHS.at(address).map_or(&[][..], |found| found.value);
        let method = if method == Method::HEAD { &Method::GET } else { method };
        Self {
            path: routes.first().map_or("-", |route| &route.path),
            routes,
            // A path has four methods at most.
            route: routes.iter().copied().find(|route| route.method == method),
        }
    }

    /// What limits and metrics know the request by.
    pub fn class(self) -> Class {
        self.route.map_or(Class::Other, Route::class)
    }

    /// Whether it asks how a queue stands. That happens thousands of times a second, so it has a shortcut, and a line in
    /// the request log only if it fails.
    pub(crate) fn polls_queue(self) -> bool {
        self.route.is_some_and(|route| route.class() == Class::Queue && route.method == Method::GET)
    }

    /// Whether `Accept` takes a form that the answer can have.
    pub fn accepted(self, headers: &HeaderMap) -> bool {
        let forms = self.route.map(|route| &route.forms);
        forms.is_some_and(Vec::is_empty)
            || accepts(headers, "application/json")
            || forms.into_iter().flatten().any(|form| accepts(headers, form))
    }
}
