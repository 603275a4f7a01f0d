//! Runs a site with `recorder.c`, and reads what that has recorded.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::cli::serve::site::Site;

pub const CHAIN: &str = "chain.sqlite-wal";
pub const RELAYER: &str = "folkmoot.sqlite-wal";
pub const WEB_APP: &str = "folkmoot.pages.sqlite-wal";

pub enum Event {
    /// A file in the home folder is now on disk with this content.
    Sync { file: String, content: Vec<u8> },
    /// A transaction was added to this write-ahead log, but not necessarily synced.
    Commit { file: String },
    /// The site began to send this HTTP response.
    Response(String),
}

pub struct Recorder {
    output: PathBuf,
}

impl Recorder {
    /// Compiles the library with `$CC` or `cc`, and starts a stopped site with it.
    pub fn start(site: &mut Site) -> Self {
        let output = site.folder.path().join("recording");
        fs::create_dir(&output).unwrap();
        let source = output.join("recorder.c");
        let library = output.join("recorder.so");
        fs::write(&source, include_str!("recorder.c")).unwrap();
        let compiler = std::env::var("CC").unwrap_or_else(|_| "cc".to_owned());
        let compiled = Command::new("sh")
            .arg("-c")
            .arg(format!(
                "{compiler} -shared -fPIC -pthread -o \"$1\" \"$0\" -ldl"
            ))
            .args([&source, &library])
            .output()
            .unwrap();
        assert!(compiled.status.success(), "{compiled:?}");

        let variables = [
            ("LD_PRELOAD", library),
            ("RECORDER_HOME", site.home().canonicalize().unwrap()),
            ("RECORDER_OUTPUT", output.clone()),
        ];
        for (name, path) in variables {
            let path = path.to_str().unwrap().to_owned();
            site.environment.push((name, path.leak()));
        }
        site.restart();
        site.wait_until_ready();
        Self { output }
    }

    /// Returns the number of events so far.
    pub fn position(&self) -> usize {
        self.lines().len()
    }

    pub fn events_since(&self, position: usize) -> Vec<Event> {
        let lines = self.lines().into_iter().enumerate().skip(position);
        lines
            .map(|(number, line)| self.event(number, &line))
            .collect()
    }

    /// Leaves out a line that is still being written.
    fn lines(&self) -> Vec<String> {
        let text = fs::read_to_string(self.output.join("events")).unwrap();
        let lines = text.split_inclusive('\n');
        let complete = lines.filter_map(|line| line.strip_suffix('\n'));
        complete.map(str::to_owned).collect()
    }

    fn event(&self, number: usize, line: &str) -> Event {
        let content = fs::read(self.output.join(number.to_string())).unwrap();
        let (kind, file) = line.split_once(' ').unwrap();
        let file = file.to_owned();
        match kind {
            "sync" => Event::Sync { file, content },
            "commit" => Event::Commit { file },
            _ => Event::Response(String::from_utf8_lossy(&content).into_owned()),
        }
    }
}
