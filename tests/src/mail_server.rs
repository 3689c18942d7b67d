//! A mail server on loopback that records what it accepts and can be told to refuse, and an OAuth token endpoint for it
//! that answers as Microsoft's does.

use std::net::SocketAddr;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio::time::Instant;

use crate::harness::{Setup, write_private_file};

pub const CLIENT_SECRET: &str = "s3cret~with&odd=characters";
const USER: &str = "tickets@usher.example";
const TOKEN_REQUEST: &str = "grant_type=client_credentials&client_id=usher&client_secret=s3cret~with%26odd%3Dcharacters\
    &scope=https%3A%2F%2Foutlook.office365.com%2F.default";

pub struct Email {
    pub to: String,
    /// Headers and body, as they were transferred.
    pub text: String,
    at: Instant,
}

/// Refuses `command` (`RCPT`, or `.` for the end of the text) for recipients that start with `to`.
pub struct Refusal {
    pub command: &'static str,
    pub to: &'static str,
    /// `{to}` stands for the recipient.
    pub reply: &'static str,
}

#[derive(Default)]
pub struct MailState {
    pub accepted: Vec<Email>,
    pub refusal: Option<Refusal>,
    pub refused: usize,
    /// It defers the e-mails beyond this many in a second.
    pub per_second: Option<usize>,
    pub sign_ins: usize,
    pub tokens_issued: usize,
    /// This many of the first tokens are no longer accepted.
    pub tokens_revoked: usize,
    pub is_secret_expired: bool,
}

type Shared = Arc<Mutex<MailState>>;

pub struct MailServer {
    smtp: SocketAddr,
    tokens: SocketAddr,
    state: Shared,
    folder: TempDir,
    _tasks: JoinSet<()>,
}

async fn listen<F>(tasks: &mut JoinSet<()>, state: &Shared, serve: fn(TcpStream, Shared) -> F) -> SocketAddr
where
    F: Future<Output = std::io::Result<()>> + Send + 'static,
{
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (address, state) = (listener.local_addr().unwrap(), state.clone());
    tasks.spawn(async move {
        let mut sessions = JoinSet::new();
        while let Ok((stream, _)) = listener.accept().await {
            sessions.spawn(serve(stream, state.clone()));
        }
    });
    address
}

impl MailServer {
    pub async fn start() -> Self {
        let (mut tasks, state) = (JoinSet::new(), Shared::default());
        let smtp = listen(&mut tasks, &state, serve_smtp).await;
        let tokens = listen(&mut tasks, &state, serve_token).await;
        let folder = tempfile::Builder::new().prefix("usher-mail-").tempdir().unwrap();
        write_private_file(&folder.path().join("secret"), CLIENT_SECRET);
        Self { smtp, tokens, state, folder, _tasks: tasks }
    }

    /// Adds the settings that make the nodes send through this server.
    pub fn configure<'a>(&self, setup: Setup<'a>) -> Setup<'a> {
        setup
            .with("mail", "server", "127.0.0.1")
            .with("mail", "port", i64::from(self.smtp.port()))
            .with("mail", "security", "none")
            .with("mail", "sender", USER)
            .with("mail", "user", USER)
            .with("mail", "oauth_token_url", format!("http://{}/tenant/oauth2/v2.0/token", self.tokens))
            .with("mail", "oauth_client_id", "usher")
            .with("mail", "oauth_secret_file", self.folder.path().join("secret").to_str().unwrap())
            .with("mail", "connections", 3)
    }

    /// The server as `PUT /api/v1/cluster/mail/settings` takes it.
    pub fn as_json(&self) -> Value {
        let oauth =
            json!({ "token_url": format!("http://{}/tenant/oauth2/v2.0/token", self.tokens), "client_id": "usher" });
        json!({ "host": "127.0.0.1", "port": self.smtp.port(), "security": "none", "user": USER, "oauth": oauth,
            "sender": USER })
    }

    pub fn state(&self) -> MutexGuard<'_, MailState> {
        self.state.lock().unwrap()
    }
}

impl MailState {
    fn sign_in(&mut self, encoded: &str) -> bool {
        let given = STANDARD.decode(encoded).unwrap_or_default();
        let expected = |n| format!("user={USER}\x01auth=Bearer token-{n}\x01\x01").into_bytes();
        self.sign_ins += 1;
        (self.tokens_revoked..self.tokens_issued).any(|n| given == expected(n))
    }

    fn is_over_limit(&self) -> bool {
        let oldest = self.per_second.and_then(|limit| self.accepted.iter().nth_back(limit - 1));
        oldest.is_some_and(|email| email.at.elapsed() < Duration::from_secs(1))
    }

    fn refuse(&mut self, command: &str, to: &str) -> Option<String> {
        let refusal =
            self.refusal.as_ref().filter(|refusal| refusal.command == command && to.starts_with(refusal.to))?;
        self.refused += 1;
        Some(format!("{} id{}", refusal.reply.replace("{to}", to), self.refused))
    }
}

async fn serve_smtp(stream: TcpStream, state: Shared) -> std::io::Result<()> {
    let mut stream = BufReader::new(stream);
    let (mut reply, mut to, mut is_signed_in) = ("220 mail.example".to_owned(), String::new(), false);
    loop {
        stream.write_all(format!("{reply}\r\n").as_bytes()).await?;
        let (mut input, is_text) = (String::new(), reply.starts_with("354"));
        while input.is_empty() || is_text && !input.ends_with("\r\n.\r\n") {
            if stream.read_line(&mut input).await? == 0 {
                return Ok(());
            }
        }
        let mut state = state.lock().unwrap();
        let ok = || "250 2.0.0 OK".to_owned();
        reply = match input.split_whitespace().collect::<Vec<_>>()[..] {
            _ if is_text => state.refuse(".", &to).unwrap_or_else(|| {
                state.accepted.push(Email { to: to.clone(), text: input.clone(), at: Instant::now() });
                ok()
            }),
            ["EHLO", ..] => "250-mail.example\r\n250 AUTH XOAUTH2".to_owned(),
            ["AUTH", "XOAUTH2", encoded] => {
                is_signed_in = state.sign_in(encoded);
                if is_signed_in { "235 2.7.0 OK" } else { "535 5.7.3 Authentication unsuccessful" }.to_owned()
            }
            ["QUIT"] => "221 2.0.0 Bye".to_owned(),
            _ if !is_signed_in => "530 5.7.57 Client not authenticated to send mail".to_owned(),
            ["MAIL", ..] if state.is_over_limit() => {
                state.refused += 1;
                "451 4.7.1 Sending rate exceeded".to_owned()
            }
            ["RCPT", recipient] => {
                recipient.split(['<', '>']).nth(1).unwrap_or_default().clone_into(&mut to);
                state.refuse("RCPT", &to).unwrap_or_else(ok)
            }
            ["DATA"] => "354 Start mail input".to_owned(),
            _ => ok(),
        };
    }
}

async fn serve_token(stream: TcpStream, state: Shared) -> std::io::Result<()> {
    let (mut stream, mut head) = (BufReader::new(stream), String::new());
    while !head.ends_with("\r\n\r\n") && stream.read_line(&mut head).await? > 0 {}
    let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    let mut form = vec![0; length.unwrap_or(0)];
    stream.read_exact(&mut form).await?;
    let is_valid = head.starts_with("POST /tenant/oauth2/v2.0/token ")
        && head.contains("content-type: application/x-www-form-urlencoded")
        && form == TOKEN_REQUEST.as_bytes();
    let (status, body) = {
        let mut state = state.lock().unwrap();
        if !is_valid {
            (400, json!({"error": "invalid_request"}))
        } else if state.is_secret_expired {
            let why = "AADSTS7000222: The provided client secret keys are expired.\r\nTrace ID: 1";
            (401, json!({"error": "invalid_client", "error_description": why}))
        } else {
            let token = format!("token-{}", state.tokens_issued);
            state.tokens_issued += 1;
            (200, json!({"token_type": "Bearer", "expires_in": 3599, "access_token": token}))
        }
    };
    let body = body.to_string();
    stream.write_all(format!("HTTP/1.1 {status} \r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes()).await
}
