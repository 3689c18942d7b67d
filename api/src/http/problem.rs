//! Problem details (RFC 9457). This is the only file that assigns status codes to errors. One table drives the
//! responses, the pages under `/problems/` and the OpenAPI document.
//!
//! Three kinds of failure are never mixed: the rules rejected a command (a `Rejection`), the system failed (5xx), or
//! the outcome is unknown (504).

use std::borrow::Cow;
use std::panic::Location;

use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use booking::catalogue::plans::Plan;
use booking::command::rejection::Conflict;
use booking::ids::EventId;
use booking::selling::orders::TicketPlace;
use booking::selling::packages::{DateFault, DateRefusal};
use booking::{Rejection, Resource, limits};
use raft::CommandResult;
use serde::Serialize;
use serde_json::{Map, Value, json};

use crate::http::rate_limits::RateLimitStatus;
use crate::http::reasons;
use crate::json::time::Time;

/// The status, code and documentation of a kind of problem.
#[derive(Debug)]
pub(crate) struct KindInfo {
    pub(crate) status: u16,
    pub(crate) code: &'static str,
    pub(crate) title: &'static str,
    pub(crate) meaning: &'static str,
    pub(crate) remedy: &'static str,
}

macro_rules! kinds {
    ($($kind:ident $status:literal $code:literal $title:literal: $meaning:literal $remedy:literal;)*) => {
        /// A kind of problem. Its code never changes.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Kind { $(#[doc = $title] $kind,)* }

        impl Kind {
            pub(crate) const ALL: &[Self] = &[$(Self::$kind,)*];

            pub(crate) const fn row(self) -> &'static KindInfo {
                match self {
                    $(Self::$kind => &KindInfo {
                        status: $status, code: $code, title: $title, meaning: $meaning, remedy: $remedy,
                    },)*
                }
            }
        }
    };
}

kinds! {
    MalformedRequest 400 "malformed-request" "Malformed request":
        "The request could not be read. `errors` lists what is wrong and where." "Correct the request; repeating it unchanged will not help.";
    TokenMissing 401 "token-missing" "Token missing":
        "This request needs a token." "Send `Authorization: Bearer …` (or `X-Hold-Token` for a hold).";
    TokenInvalid 401 "token-invalid" "Invalid token":
        "This cluster did not issue the token." "Check that you copied all of it.";
    TokenExpired 401 "token-expired" "Token expired":
        "The token has expired." "Get a new one.";
    RoleRequired 403 "role-required" "Permission denied":
        "The token is valid, but does not allow this. `scope` names the scope that is missing, or `role` the role." "Use a token with that scope, or ask a member with that role.";
    SignInFailed 401 "sign-in-failed" "Sign-in failed":
        "Incorrect e-mail address or password." "Try again, or reset your password.";
    CodeMissing 401 "code-missing" "Code required":
        "The password is correct, but the account also has a second factor." "Send `code` too: the current code from your authenticator app, or a recovery code.";
    SecondFactorRequired 403 "second-factor-required" "Second factor required":
        "Operators need a second factor to sign in, and this account has none." "Set one up: `/api/v1/account/second-factor`.";
    CrossOrigin 403 "cross-origin" "Cross-origin request":
        "A page on another site sent this request with the session of someone who is signed in here, or embeds the widget without being listed." "Send it from a page on this site, or use an API key. For the widget, add the site to the organization's list.";
    NotFound 404 "not-found" "Not found":
        "It does not exist, or you do not have access to it." "Check the id; repeating the request will not help.";
    ChangesGone 410 "changes-gone" "Changes no longer available":
        "The change feed cannot go on from this point without a gap: the changes after it are too old, or the cluster was restored from a backup." "Start over from `/api/v1/changes/snapshot`.";
    MethodNotAllowed 405 "method-not-allowed" "Method not allowed":
        "This URL does not support the request's method." "The `Allow` header lists the methods it supports.";
    NotAcceptable 406 "not-acceptable" "Not acceptable":
        "The response is not available in any format that `Accept` allows." "Accept `application/json`.";
    RequestTimeout 408 "request-timeout" "Request timed out":
        "The request did not arrive completely in time." "Repeat it with the same idempotency key.";
    SeatsTaken 409 "seats-taken" "Seats taken":
        "At least one of these seats is no longer available. `seats` lists them." "Choose other seats.";
    NotEnoughPlaces 409 "not-enough-places" "Not enough places left":
        "There are fewer places left than you asked for. `free` says how many." "Ask for fewer, or choose another area or price.";
    SeatsAvailable 409 "seats-available" "Seats available":
        "Seats like these are on sale, so there is no need to wait." "Place a hold.";
    AlreadyWaiting 409 "already-waiting" "Already on the waitlist":
        "This address is already on the waitlist. Usher has sent the link to its entry again." "Follow the link in the e-mail.";
    OrphanSeat 409 "orphan-seat" "Single seat left empty":
        "This choice would leave a single empty seat between others." "Take the seats in `suggestion`, or choose others.";
    NotOnSale 409 "not-on-sale" "Not on sale":
        "The showtime is not on sale. If sales have not opened yet, `from` says when they will." "Try again once sales are open.";
    VoucherUsedUp 409 "voucher-used-up" "Voucher used up":
        "The voucher has been used up, or this buyer has used it as often as allowed." "Continue without it. Uses by holds that expire become available again.";
    Conflict 409 "conflict" "Conflict":
        "The request does not fit the current state. If an event cannot be published, `missing` says why. If a showtime cannot \
        move to another seating plan, `lost`, `repriced` and `areas` say what prevents it." "Read the current state and decide again, with a new idempotency key.";
    HoldExpired 410 "hold-expired" "Hold expired":
        "The hold has expired and its places have been released." "Place a new hold.";
    PreconditionFailed 412 "precondition-failed" "Precondition failed":
        "There have been changes since the version in `If-Match`." "Read the current version and decide again, with a new idempotency key.";
    TooLarge 413 "too-large" "Too large":
        "The body is larger than this URL accepts." "Send less.";
    UnsupportedMediaType 415 "unsupported-media-type" "Unsupported media type":
        "This URL does not accept a body of this type." "Send `Content-Type: application/json`.";
    IdempotencyKeyReused 422 "idempotency-key-reused" "Idempotency key reused":
        "The idempotency key has already been used for a different request." "Use a new key.";
    TooManyPlaces 422 "too-many-places" "Too many places":
        "You asked for more places than allowed at once. `max` is the limit." "Ask for fewer.";
    TooManyForBuyer 422 "too-many-for-buyer" "Too many tickets for one buyer":
        "The buyer would have more tickets for this showtime than allowed. `max` is the limit over all orders, and `has` is how many the buyer already has." "Buy fewer.";
    AmountTooSmall 422 "amount-too-small" "Amount too small to pay online":
        "The order costs less than the payment provider's minimum, which is in `least`." "Add something to the order, or pay at the box office.";
    AnswerWrong 422 "answer-wrong" "Answer missing or invalid":
        "A question about the order was not answered, or the answer is not valid. `event`, `question` and `ticket` (counted \
        from 0) say which one, and `pointer` says where it is in the request." "Answer the question.";
    InvalidPlan 422 "invalid-plan" "Invalid seating plan":
        "There is a mistake in the seating plan. `pointer` says where, or `line` and `column` in CSV." "Correct the plan.";
    InvalidImage 422 "invalid-image" "Invalid picture":
        "The body is not a picture that can be read, or its size is not supported; `detail` says why." "Send another picture.";
    RuleViolated 422 "rule-violated" "Not allowed":
        "The request breaks a rule; `detail` says which." "Correct the request.";
    RateLimited 429 "rate-limited" "Too many requests":
        "You, or all callers together, have reached a limit. The `RateLimit-Policy` header names it." "Repeat the request after `Retry-After` seconds with the same idempotency key.";
    QueueRequired 429 "queue-required" "Queue required":
        "There is a queue for this showtime, and it is not your turn. `queue` is its address in the API, and `page` its page for buyers." "Join the queue, wait until your ticket is admitted, and send it as `X-Queue-Ticket`.";
    AddressLimit 429 "address-limit" "Too many people from one address":
        "As many people as are allowed have joined this queue from your network address." "Sign in, ask for a link by e-mail, or use another network.";
    ProofRequired 403 "proof-required" "Proof of work required":
        "This request needs a proof of work. `challenge` is an ALTCHA challenge that is good for four minutes." "Solve it, and repeat the request with the payload as `X-Altcha`; or sign in.";
    VoucherInvalid 422 "voucher-invalid" "Voucher not valid":
        "The voucher does not exist, is not valid now, or does not apply to these tickets. To protect codes from being guessed, the response does not say which." "Check the code, or continue without it.";
    Internal 500 "internal" "Internal error":
        "Something went wrong on this node. Its log has details under the request id." "Repeat the request once with the same idempotency key; if it fails again, tell the operator.";
    ProviderUnreachable 502 "provider-unreachable" "Payment provider unreachable":
        "The payment provider had to be asked and gave no usable answer. Nothing was changed." "Repeat the request later.";
    WalletUnreachable 502 "wallet-unreachable" "Google Wallet unreachable":
        "Google Wallet had to be asked and gave no usable answer in time." "Repeat the request later. The organization's wallet settings say why a pass was not accepted.";
    NoLeader 503 "no-leader" "No leader":
        "The cluster cannot accept changes at the moment." "Repeat the request after `Retry-After` seconds with the same idempotency key, through any node.";
    NoMajority 503 "no-majority" "No majority":
        "Too few nodes were able to store the file." "Repeat the request after `Retry-After` seconds with the same idempotency key.";
    NodeBehind 503 "node-behind" "Node behind":
        "This node has not reached the requested log index yet, or lacks a file." "Repeat the request after `Retry-After` seconds, or through another node.";
    OutcomeUnknown 504 "outcome-unknown" "Outcome unknown":
        "The request may or may not have taken effect." "Repeat it with the same idempotency key: it will take effect only once.";
    DiskFull 507 "disk-full" "Disk full":
        "This node has no space left on its disk." "Free some space on the node, or send the request to another.";
}

impl Kind {
    #[track_caller]
    pub(crate) fn problem(self) -> Problem {
        Problem(Box::new(Details {
            kind: self,
            origin: Location::caller(),
            detail: Cow::Borrowed(""),
            fields: Map::new(),
            retry_after_s: matches!(self, Self::NoLeader | Self::NoMajority | Self::NodeBehind | Self::RateLimited)
                .then_some(1),
            limited: None,
            index: None,
            replayed: false,
        }))
    }

    /// A problem of this kind with a specific `detail` message.
    #[track_caller]
    pub(crate) fn detail(self, detail: impl Into<Cow<'static, str>>) -> Problem {
        let mut problem = self.problem();
        problem.0.detail = detail.into();
        problem
    }
}

/// An error response. The middleware serializes it and adds the request's ID.
#[derive(Debug, Clone)]
pub struct Problem(Box<Details>);

#[derive(Debug, Clone)]
struct Details {
    kind: Kind,
    origin: &'static Location<'static>,
    detail: Cow<'static, str>,
    fields: Map<String, Value>,
    retry_after_s: Option<u32>,
    /// The rate limit that was reached, if it has a numeric quota.
    limited: Option<RateLimitStatus>,
    index: Option<u64>,
    replayed: bool,
}

impl Problem {
    pub fn kind(&self) -> Kind {
        self.0.kind
    }

    /// The line of the source code that made the problem.
    pub(crate) fn origin(&self) -> &'static Location<'static> {
        self.0.origin
    }

    /// The specific `detail` message, or else the kind's general description.
    pub fn message(&self) -> &str {
        if self.0.detail.is_empty() { self.0.kind.row().meaning } else { &self.0.detail }
    }

    /// An extension field of the problem, if present.
    pub fn field(&self, name: &str) -> Option<&Value> {
        self.0.fields.get(name)
    }

    pub(crate) fn retry_after(mut self, seconds: u32) -> Self {
        self.0.retry_after_s = Some(seconds);
        self
    }

    /// Adds an extension field.
    pub(crate) fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0.fields.insert(name.to_owned(), value.into());
        self
    }

    /// Records the log index of a command's result and whether it was replayed, for the response headers.
    pub(crate) fn with_result<R>(mut self, result: &CommandResult<R>) -> Self {
        self.0.index = Some(result.index);
        self.0.replayed = result.replayed;
        self
    }

    /// Turns 412 into 409 unless the caller sent a version in `If-Match`: without one, no precondition has failed.
    pub(crate) fn conflict_unless_conditional(mut self, expected_version: Option<u64>) -> Self {
        if expected_version.is_none() && self.0.kind == Kind::PreconditionFailed {
            self.0.kind = Kind::Conflict;
        }
        self
    }

    /// Adds the status of the rate limit that was reached, for the response headers.
    pub(crate) fn limited(mut self, rate_limit: RateLimitStatus) -> Self {
        self.0.limited = Some(rate_limit).filter(|rate_limit| rate_limit.requests > 0);
        self
    }

    /// A 400 for the location `at` in a `part` of the request (`body`, `query` or `header`).
    pub(crate) fn malformed(part: &str, at: &str, detail: &str) -> Self {
        Kind::MalformedRequest
            .detail(if at.is_empty() { format!("{part}: {detail}") } else { format!("{part} {at}: {detail}") })
            .with("errors", json!([{ "in": part, "pointer": at, "detail": detail }]))
    }

    /// A 409 for a request that cannot succeed until an upgrade is complete. It is not a 503, because every other node
    /// would respond alike, and a proxy would take one node after another out of service.
    pub(crate) fn upgrading(detail: &'static str) -> Self {
        Kind::Conflict.detail(detail).with_reason("upgrade-in-progress")
    }

    /// Adds one of the reasons that the API gives without asking the rules.
    pub(crate) fn with_reason(self, code: &str) -> Self {
        debug_assert!(reasons::OF_API.contains(&code), "list `{code}`, so that the pages get a text for it");
        self.with("reason", code)
    }

    /// Adds the reason of a rule, and the values that its sentence names.
    fn with_rule(self, name: &str, why: &impl Serialize) -> Self {
        let problem = self.with("reason", reasons::code(name));
        match reasons::values(why) {
            Some(values) => problem.with("values", values),
            None => problem,
        }
    }

    fn wrong_answer(event: EventId, question: &str, ticket: Option<u16>, why: &str) -> Self {
        Kind::AnswerWrong
            .detail(format!("question {question}: {why}"))
            .with("event", event.to_string())
            .with("question", question)
            .with("ticket", ticket)
    }

    /// Converts a rejection to a problem. `plan` resolves seat numbers to IDs and labels.
    pub fn rejected(rejection: &Rejection, plan: Option<&Plan>) -> Self {
        match rejection {
            Rejection::NotFound(resource) => {
                Kind::NotFound.detail(format!("there is no such {}", resource_name(*resource)))
            }
            Rejection::SeatsTaken(seats) => Kind::SeatsTaken
                .detail("some of these seats are no longer available")
                .with("seats", seats_json(seats, plan)),
            Rejection::NotEnoughPlaces { wanted, free } => Kind::NotEnoughPlaces
                .detail(format!("you asked for {wanted} places, but only {free} are left"))
                .with("free", *free),
            Rejection::OrphanSeat { suggestion } => Kind::OrphanSeat
                .detail("this would leave a single empty seat")
                .with("suggestion", seats_json(suggestion, plan)),
            Rejection::NotOnSale { from_ms: Some(from_ms) } => {
                let from = Time(*from_ms).to_string();
                Kind::NotOnSale.detail(format!("sales open at {from}")).with("from", from)
            }
            Rejection::NotOnSale { from_ms: None } => Kind::NotOnSale.detail("the showtime is not on sale"),
            Rejection::HoldExpired(id) => {
                Kind::HoldExpired.detail(format!("{id} has expired")).with("hold", id.to_string())
            }
            Rejection::Conflict(why) => Kind::Conflict.detail(why.to_string()),
            Rejection::VersionConflict { version } => {
                Kind::PreconditionFailed.detail("it has been changed in the meantime").with("version", *version)
            }
            Rejection::TooManyPlaces { max } => {
                Kind::TooManyPlaces.detail(format!("you can ask for at most {max} places at once")).with("max", *max)
            }
            Rejection::InvalidPlan(why) => Kind::InvalidPlan.detail(why.to_string()).with("pointer", ""),
            Rejection::RuleViolated(why) => Kind::RuleViolated.detail(why.to_string()),
            Rejection::IdempotencyKeyReused => {
                Kind::IdempotencyKeyReused.detail("the key has already been used for a different request")
            }
            Rejection::VoucherInvalid => Kind::VoucherInvalid.problem(),
            Rejection::VoucherUsedUp { by_buyer: false } => Kind::VoucherUsedUp.detail("the voucher has been used up"),
            Rejection::VoucherUsedUp { by_buyer: true } => {
                Kind::VoucherUsedUp.detail("this buyer has used the voucher as often as allowed")
            }
            Rejection::Archived(_) => Kind::NodeBehind.problem(),
            Rejection::PlanChanged => {
                Kind::Conflict.detail("the showtime has moved to another seating plan").with_reason("plan-changed")
            }
            Rejection::PlacesInUse { lost, repriced, areas } => Self::places_in_use(lost, repriced, areas, plan),
            Rejection::SeatsFree => Kind::SeatsAvailable.problem(),
            Rejection::TooManyTries { until_ms } => Kind::RateLimited
                .detail(format!("too many wrong codes: try again after {}", Time(*until_ms)))
                .retry_after((limits::TOTP_RETRY_INTERVAL_MS / 1_000) as u32),
            Rejection::EventIncomplete(gaps) => {
                let missing: Vec<Value> = gaps.iter().map(crate::json::gaps::gap_value).collect();
                Kind::Conflict
                    .detail("the event cannot be published yet: `missing` says why")
                    .with_reason("event-incomplete")
                    .with("missing", missing)
            }
            Rejection::AnswerWrong { event, question, ticket, why } => {
                Self::wrong_answer(*event, question, *ticket, why)
            }
            Rejection::BadAnswer { event, question, ticket, why } => {
                Self::wrong_answer(*event, question, *ticket, &why.to_string()).with_rule(why.name(), why)
            }
            Rejection::Conflicting(why @ Conflict::InvoiceIncomplete { missing }) => {
                Kind::Conflict.detail(why.to_string()).with_rule(why.name(), &()).with("missing", missing.fields())
            }
            Rejection::Conflicting(why @ (Conflict::SalesClosed | Conflict::DateMismatch)) => {
                Kind::NotOnSale.detail(why.to_string()).with_rule(why.name(), why)
            }
            Rejection::Conflicting(why) => Kind::Conflict.detail(why.to_string()).with_rule(why.name(), why),
            Rejection::Violating(why) => Kind::RuleViolated.detail(why.to_string()).with_rule(why.name(), why),
            Rejection::BadPlan(why) => {
                Kind::InvalidPlan.detail(why.to_string()).with("pointer", "").with_rule(why.name(), why)
            }
            Rejection::TooManyForBuyer { showtime, max, has } => Self::too_many_for_buyer(*showtime, *max, *has),
            Rejection::PackageDate(refusal) => Self::package_date(refusal, plan),
        }
    }

    fn places_in_use(lost: &[u32], repriced: &[u32], areas: &[u16], plan: Option<&Plan>) -> Self {
        let area = |index: &u16| plan?.areas.get(usize::from(*index)).map(|a| json!({ "id": *a.id, "label": *a.name }));
        Kind::Conflict
            .detail("that plan would remove held, sold or blocked places, or change their price")
            .with_reason("places-in-use")
            .with("lost", seats_json(lost, plan))
            .with("repriced", seats_json(repriced, plan))
            .with("areas", areas.iter().filter_map(area).collect::<Value>())
    }

    fn package_date(refusal: &DateRefusal, plan: Option<&Plan>) -> Self {
        let number = |place: &TicketPlace| if let TicketPlace::Seat(seat) = place { Some(*seat) } else { None };
        let seats = seats_json(&refusal.places.iter().filter_map(number).collect::<Vec<_>>(), plan);
        let problem = match refusal.fault {
            DateFault::Taken => Kind::SeatsTaken.problem().with("seats", seats),
            DateFault::NoSubstitute => Kind::SeatsTaken.problem().with("seats", seats).with_reason("no-substitute"),
            DateFault::TooFew(free) => Kind::NotEnoughPlaces.problem().with("free", free),
        };
        problem.with("showtime", refusal.showtime.to_string())
    }

    pub(crate) fn with_detail(mut self, detail: String) -> Self {
        self.0.detail = detail.into();
        self
    }

    fn too_many_for_buyer(showtime: booking::ids::ShowtimeId, max: u32, has: u32) -> Self {
        Kind::TooManyForBuyer
            .detail(format!(
                "one buyer can have at most {max} tickets for this showtime, and this buyer already has {has}"
            ))
            .with("showtime", showtime.to_string())
            .with("max", max)
            .with("has", has)
    }

    pub fn status(&self) -> StatusCode {
        StatusCode::from_u16(self.0.kind.row().status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
    }

    pub fn render(self, request_id: &str) -> Response {
        let (status, row, details) = (self.status(), self.0.kind.row(), *self.0);
        let mut body = details.fields;
        body.insert("type".to_owned(), format!("/problems/{}", row.code).into());
        body.insert("title".to_owned(), row.title.into());
        body.insert("status".to_owned(), row.status.into());
        body.insert("code".to_owned(), row.code.into());
        let detail = if details.detail.is_empty() { row.meaning.into() } else { details.detail.into_owned() };
        body.insert("detail".to_owned(), detail.into());
        body.insert("request_id".to_owned(), request_id.into());
        let mut response = (status, Value::Object(body).to_string()).into_response();
        let headers = response.headers_mut();
        headers.insert(header::CONTENT_TYPE, HeaderValue::from_static("application/problem+json"));
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        if let Some(seconds) = details.retry_after_s {
            headers.insert(header::RETRY_AFTER, seconds.into());
        }
        if let Some(rate_limit) = details.limited {
            rate_limit.add_headers(headers);
        }
        if status == StatusCode::UNAUTHORIZED {
            headers.insert(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"));
        }
        if let Some(index) = details.index {
            headers.insert(crate::http::headers::LOG_INDEX, index.into());
        }
        if details.replayed {
            headers.insert(crate::http::headers::REPLAYED, HeaderValue::from_static("true"));
        }
        response
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let mut response = self.status().into_response();
        response.extensions_mut().insert(self);
        response
    }
}

impl From<raft::Error> for Problem {
    fn from(error: raft::Error) -> Self {
        match error {
            raft::Error::NoLeader | raft::Error::Stopped | raft::Error::NotJoined | raft::Error::Damaged(_) => {
                Kind::NoLeader.problem()
            }
            raft::Error::Unknown => Kind::OutcomeUnknown.problem(),
            raft::Error::Behind => Kind::NodeBehind.problem(),
            raft::Error::SegmentMissing => Kind::NodeBehind.detail(error.to_string()),
            raft::Error::Busy { writes_per_s } => {
                Kind::RateLimited.detail("the cluster is overloaded and did not process the request").limited(
                    RateLimitStatus { limit: "cluster", requests: writes_per_s, within_s: 1, remaining: 0, reset_s: 1 },
                )
            }
            raft::Error::UpgradeInProgress => {
                Self::upgrading("the cluster is being upgraded: this will work once all nodes run the new version")
            }
            raft::Error::TooLarge => Kind::TooLarge.detail("the request does not fit into one log entry"),
            raft::Error::TooFewStored { .. } => Kind::NoMajority.detail(error.to_string()),
            raft::Error::AlreadyJoined => Kind::Conflict.detail("the node already belongs to a cluster"),
            raft::Error::Membership(why) => Kind::Conflict.detail(why),
            raft::Error::UnexpectedReply => Kind::Internal.problem(),
            raft::Error::Io(why) if raft::is_disk_full(&why) => {
                Kind::DiskFull.detail("the disk of this node is full: free some space, or use another node")
            }
            raft::Error::Options(why) | raft::Error::Io(why) => {
                tracing::error!(why, "the cluster refused a request");
                Kind::Internal.problem()
            }
        }
    }
}

fn resource_name(resource: Resource) -> &'static str {
    match resource {
        Resource::Organization => "organization",
        Resource::ApiKey => "API key",
        Resource::Package => "package",
        Resource::SeasonTicket => "season ticket",
        Resource::SeatRight => "seat right",
        Resource::Extra => "extra",
        Resource::Fund => "fund",
        Resource::Scheme => "membership scheme",
        Resource::Membership => "membership",
        Resource::Termination => "termination",
        Resource::LostChange => "lost_change",
        Resource::OrderLine => "order line",
        Resource::Venue => "venue",
        Resource::Plan => "seating plan",
        Resource::Event => "event",
        Resource::Showtime => "showtime",
        Resource::Block => "block",
        Resource::Hold => "hold",
        Resource::Order => "order",
        Resource::Ticket => "ticket",
        Resource::Place => "place in the seating plan",
        Resource::Tier => "price tier",
        Resource::Section => "section",
        Resource::Image => "image",
        Resource::TicketType => "ticket type",
        Resource::Voucher => "voucher",
        Resource::Payment => "payment",
        Resource::Refund => "refund",
        Resource::Task => "task",
        Resource::User => "user",
        Resource::Session => "session",
        Resource::Link => "link",
        Resource::Client => "client",
        Resource::Grant => "grant",
        Resource::Message => "letter",
        Resource::Passkey => "passkey",
        Resource::Entry => "entry on a waitlist",
        Resource::Till => "till",
        Resource::Gift => "gift voucher",
        Resource::Credit => "bank credit",
        Resource::Webhook => "webhook",
        Resource::Delivery => "delivery",
        Resource::Posting => "posting",
        Resource::Customer => "customer",
    }
}

/// The IDs and labels of seats, as JSON. Empty without a plan.
fn seats_json(seats: &[u32], plan: Option<&Plan>) -> Value {
    let Some(plan) = plan else { return json!([]) };
    let known_seats = seats.iter().filter_map(|n| Some((plan.seats.get(*n as usize)?, *n)));
    known_seats.map(|(seat, n)| json!({ "id": seat.id, "label": plan.label(n) })).collect()
}
