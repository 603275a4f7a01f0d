# Stages and results

status-notice = votación próxima
status-nominating = candidaturas abiertas
status-counting = en recuento
status-not-counted = sin recuento
vote-kind-election = Elección
vote-kind-secret-election = Elección con voto secreto
vote-kind-secret = Voto secreto
vote-kind-runoff = Segunda vuelta
outcome-not-counted = Sin recuento
outcome-elected = Se elige a { $names }
outcome-tied = Empate
outcome-nobody-elected = No se eligió a nadie
voting-opens = Inicio de la votación: { $at }.
opens = inicio de la votación: { $at }
next-notice = Empieza la votación
later-count = Los escrutadores hacen el recuento
later-take-office = Las personas elegidas asumen el cargo
later-after-count = Automáticamente, tras el recuento
step-election-counted = Recuento terminado
news-notice = { $group }: convocatoria de { $title }. Se vota desde el { $from } hasta el { $at }
member-is-recused = { $name } no vota, porque la propuesta le afecta directamente.
you-are-recused = Esta propuesta trata de ti, así que no votas. Sí puedes comentar.
election-decides = Qué decide esta elección
election-summary = Cubrir { $count ->
        [one] 1 plaza
       *[other] { $count } plazas
    } del cargo { $role }
election-outgoing = Salientes: { $names }
tellers-proposed = Nombrar escrutadores a { $names }. Bastan { $count } para un recuento.
result-after-count = El resultado es secreto hasta que termine la votación y se haga el recuento.
result-after-close = El resultado aparece al terminar la votación.
result-being-counted = La votación ha terminado y se está haciendo el recuento. Plazo: { $at }.
result-too-few = Votaron muy pocos miembros, así que no hubo recuento. No cambia nada.
result-not-counted = Faltaron escrutadores para el recuento, así que no se decidió nada. No participaron: { $names }. Se puede repetir la votación.
result-not-counted-joint = Faltaron escrutadores para contar a tiempo, así que estas papeletas no influyen en la decisión conjunta. No hicieron el recuento: { $names }.
delivery-not-counted = Faltaron escrutadores para contar a tiempo
delivery-after-count = Plazo del recuento: { $at }
count-marks = { $count ->
        [one] 1 voto
       *[other] { $count } votos
    }
count-first-choices = { $count ->
        [one] 1 primera preferencia
       *[other] { $count } primeras preferencias
    }
candidate-elected = Obtiene plaza
took-office = Toma de posesión: { $names }.
left-office = Fin de mandato: { $names }.
stay-in-office = Mantienen el cargo, porque quedan plazas sin cubrir: { $names }.
tie-has-runoff = { $names } empataron. Decide una segunda vuelta.
tie-after-runoff = { $names } volvieron a empatar. Convoca otra elección para las plazas restantes.
count-blank = { $count ->
        [one] Hubo 1 papeleta en blanco.
       *[other] Hubo { $count } papeletas en blanco.
    }
support-needed = Para ganar hacía falta el apoyo de al menos { $count } de las { $all } papeletas.
go-to-runoff = Ir a la segunda vuelta
go-to-first-election = Ver la primera vuelta
stv-rounds = Ver el recuento, ronda por ronda
stv-quota = Una candidatura gana al alcanzar { $count ->
        [one] 1 voto
       *[other] { $count } votos
    }, o cuando no quedan más candidaturas que plazas.
stv-round = Ronda { $number }
stv-first = Cada papeleta cuenta para su primera preferencia.
stv-surplus = Los votos que le sobran a { $name } pasan a las siguientes preferencias.
stv-exclusion = Se elimina, por tener menos votos, a { $names }.
stv-tie = Los totales de la ronda { $number } deshicieron el empate entre { $names }.
stv-harmless-tie = El empate entre { $names } no cambia quién gana.
stv-non-transferable = No transferibles

# Candidates

no-candidates = No se presenta nadie.
nobody-stood = No se presentó nadie, así que no hay votación.
candidates-statements = Leer las presentaciones de las candidaturas
nominee-pending = A propuesta de { $name }. Aún no ha aceptado.
want-to-stand = Quiero presentarme
your-candidacy = Editar o retirar mi candidatura
nominate-somebody = Proponer a otro miembro
submit-stand = Presentar mi candidatura
accept-nomination = Aceptar y presentarme
save-statement = Guardar presentación
submit-decline-candidacy = No presentarme
withdraw-candidacy = Retirar mi candidatura
submit-nominate-candidate = Proponer candidatura
field-nominee = Persona propuesta
hint-nominee = Solo aparece en la papeleta si acepta antes de que empiece la votación.
field-candidate-statement = Tu presentación
hint-candidate-statement = Unas frases para la papeleta. Son públicas y no se pueden borrar.
hint-candidate-statement-private = Unas frases para la papeleta. Solo las leen los miembros.
problem-notice-ended = El preaviso ha terminado, así que ya es tarde para esto.

# Voting

will-be-secret = El voto será secreto.
demands-so-far = El voto será secreto si lo exigen antes suficientes miembros: van { $count } de { $needed }.
submit-demand-secrecy = Exigir el voto secreto
demand-is-public = Se puede ver quién lo ha exigido, y no podrás retirar tu petición. El voto secreto es experimental.
you-demanded-secrecy = Has exigido el voto secreto.
choose-candidates = Elige { $count ->
        [one] 1 candidatura
       *[other] hasta { $count } candidaturas
    }
rank-candidates = Ordena cuantas candidaturas quieras, con un 1 para tu favorita
marks-chosen = Has elegido { $count } de { $limit }
ballot-blank = Voto en blanco
ballot-blank-hint = Participa sin apoyar a nadie.
fault-candidates-or-blank = Elige candidaturas o el voto en blanco.
fault-marks = Has elegido { $count } candidaturas y el máximo es { $limit }.
fault-rank-twice = Has usado el puesto { $rank } más de una vez. Da un número distinto a cada candidatura.
submit-ballot = Emitir mi voto
cast-secret-ballot = Emitir mi voto secreto
secret-ballot-note = Se cifra en este dispositivo. Se sabe que votaste, pero no qué. Puedes cambiarlo hasta el cierre.
field-voter = Papeleta de
proxy-ballot = Votas en nombre de { $name }.
ballot-by-proxy = { $vote } (votó { $name } por delegación)
cast-own-ballot = Ir a mi propia papeleta
vote-as-proxy = Votar en nombre de { $name }
change-proxy-vote = Cambiar el voto que emití en nombre de { $name }
ballot-in-box = Tu papeleta está en la urna.
ballot-was-counted = Tu papeleta se ha contado.
ballot-not-counted = Votaste, pero no hubo recuento.
no-ballot-of-yours = No has votado en esta decisión.
has-voted = ha votado
problem-not-voting = La votación no está abierta ahora. La propuesta indica cuándo empieza y termina.
problem-not-their-delegate = No puedes votar en nombre de este miembro. Ya ha votado, o no delegó en ti para esta votación.
problem-ballots-unreadable = Este sitio no puede leer todas las papeletas. Avisa a quien lo administra.
box-unreadable = Ahora no se puede leer la urna. Inténtalo más tarde.
box-not-standard = Esta propuesta usa una urna que no es la estándar de Folkmoot. Podría dar resultados falsos. No te fíes si no la ha revisado alguien de tu confianza: { $address }
box-unchecked = No pudimos comprobar que esta propuesta usa la urna estándar de Folkmoot. Recarga la página antes de votar.

# Secrecy and the booth

who-counts = Quién hace el recuento
tellers-summary = Bastan { $count } de estos { $all } escrutadores. Solo abren los totales.
secrecy-experimental = Experimental
secrecy-limits = El voto secreto es experimental: conoce sus límites
secrecy-unreviewed = Ningún especialista independiente en criptografía ha revisado aún el voto secreto de Folkmoot.
secrecy-host = Al votar aquí confías en quien aloja este sitio, que podría alterar la página para leer o cambiar tu voto.
secrecy-tellers = Si { $count } escrutadores juntan sus códigos, pueden leer todas las papeletas sin que se note, incluso años después. No pueden cambiar el resultado.
secrecy-buying = El secreto no impide la compra de votos ni las presiones. Alguien podría mirar cómo votas o pedirte una prueba.
secrecy-unanimous = Se sabe quién votó, así que un resultado unánime revela el voto de todos.
page-booth = Usar tu propia copia de la cabina
own-booth-why = La cabina es un archivo que cifra tu voto sin conexión. Con tu propia copia confías en los escrutadores y en quien te dio el archivo, y este sitio solo recibe la papeleta cifrada.
own-booth-save = Guarda la cabina y consérvala para la próxima vez.
own-booth-verify = Comprobar que es auténtica
own-booth-checksum = Compara la suma SHA-256 de tu archivo con la de una copia que no venga de este sitio. La copia de este sitio tiene:
own-booth-open = Abre la cabina en tu navegador y dale este archivo.
download-booth = Descargar la cabina
download-paper = Descargar la papeleta de { $name }
download-ballots = Descargar las papeletas
download-ceremony = Descargar el archivo de este paso
field-booth-output = Pega el resultado de la cabina
hint-booth-output = No escribas aquí tu voto ni un código de escrutador.
fault-booth-output = Este no es el resultado de la cabina para este paso. Cópialo entero otra vez.
submit-booth = Revisar y firmar
booth-needs-script = Esto necesita JavaScript, porque se ejecuta en tu dispositivo.
booth-failed = No pudimos terminar. Comprueba tu conexión y recarga la página.
page-check = Comprobar las papeletas
check-my-ballot = Comprobar mi papeleta
check-the-count = Comprobar el recuento
check-explained = Tu dispositivo comprueba cada papeleta y repite el recuento. No abre ningún voto secreto.
tracking-code = Tu código de seguimiento (opcional)
tracking-code-hint = Lo rellena el navegador en el que votaste. Identifica tu papeleta, pero no revela tu voto.
check-now = Comprobar ahora
check-running = Comprobando…
check-valid = Papeletas comprobadas: %. Todas son válidas.
check-correct = El resultado coincide con las papeletas.
check-missing = Ninguna papeleta tiene este código. Comprueba que lo has escrito bien. Cada vez que votas recibes uno nuevo. Si este es el último, avisa a los escrutadores y vota otra vez si la votación sigue abierta.
check-independently = Comprobar con tu propia copia de la cabina

# Tellers

teller-ready = Clave lista
teller-steps = { $count } de 3 pasos hechos
teller-counted = Ha hecho su parte
teller-awaited = Aún no ha hecho su parte
teller-silent = No hizo su parte
teller-not-needed = No hizo falta
page-tellers = Crear la clave de los escrutadores
key-explained = Los escrutadores crean en tres pasos breves la clave que protege los votos secretos. Todos deben terminar un paso antes del siguiente, así que es más rápido hacerlo juntos.
key-waiting = Has terminado este paso. Faltan los demás escrutadores. Tu página de inicio te avisará cuando vuelvas a hacer falta.
key-is-ready = La clave está lista y el grupo puede votar en secreto. Los escrutadores necesitan sus códigos en cada recuento.
key-step-1 = Paso 1 de 3: guarda tu código y escríbelo
key-step-2 = Paso 2 de 3: añade tu parte de la clave
key-step-3 = Paso 3 de 3: confirma la clave
key-step-submit = Terminar el paso { $step }
key-next-step = Dar el siguiente paso
key-fingerprint = Si un escrutador o un votante te la pide, la huella de la clave es:
teller-code = Tu código de escrutador
teller-code-hint = Las 32 letras y cifras de tu hoja. No se guardan ni se envían.
teller-code-of = Código de escrutador de { $name }, { $group }, { $day }
teller-code-keep = Imprime o anota este código. Si sales de esta página antes de terminar el paso, recibirás otro distinto. Lo necesitas en cada recuento y nadie puede recuperarlo. No se lo enseñes a nadie, ni a otro escrutador. Destrúyelo tras tu último recuento.
teller-code-print = Imprimir
teller-code-saved = Lo tengo en papel
teller-code-show = Ver el código otra vez
teller-members = Los miembros y sus números
teller-confirm = Lo he comprobado: continuar
teller-other-code = Este código es de otro escrutador. Debe iniciar su propia sesión para usarlo.
teller-trusts-host = Aquí confías en que quien aloja el sitio no altere la página para leer tu código. Tu propia copia de la cabina es más segura.
page-count = Contar las papeletas
count-explained = Tu dispositivo comprueba y suma las papeletas. Tu código solo ayuda a abrir los totales.
count-by = { $count } papeletas por contar. Plazo: { $at }
count-waiting = Has hecho tu parte. El resultado aparece cuando la hagan suficientes escrutadores.
count-complete = El recuento ha terminado.
count-tellers-only = Solo pueden hacer el recuento los escrutadores de esta votación.
count-not-now = Ahora no hay nada que contar.
inbox-count = Contar

# Setting up

page-elections = Elecciones
menu-hold-election = Celebrar una elección
menu-election = Los miembros se presentan y votan. Quien gana asume el cargo.
elections-explained = Los miembros se presentan durante el preaviso y después se vota. Quien gana asume el cargo automáticamente.
elections-first = Antes de convocar una elección
elections-setup = Preparación
elections-ready = Listo
elections-to-do = Pendiente
elections-step-bylaws = Reglamento
elections-why-bylaws = Fija el preaviso y qué votaciones son secretas.
elections-step-role = Un cargo que cubrir
elections-why-role = Por ejemplo, la presidencia o un consejo con varias plazas.
elections-step-tellers = Escrutadores
elections-why-tellers = El voto secreto necesita de 3 a 9 miembros que hagan juntos el recuento.
elections-step-key = La clave de los escrutadores
elections-why-key = Tras su nombramiento, cada escrutador imprime un código y da tres pasos breves.
elections-need-upgrade = El contrato de este grupo es demasiado antiguo para tener reglamento y elecciones. El grupo debe actualizarlo primero: consulta a quien gestiona el sitio.
elections-need-people = Un grupo que tiene otros grupos como miembros no puede celebrar elecciones. Cubre sus cargos con una propuesta de nombramiento.
elections-need-five = El reglamento exige elecciones secretas. Hacen falta al menos 5 votantes, y el grupo tiene { $count }. Invita a más miembros o propón elecciones con voto público.
elections-need-tellers = El reglamento exige elecciones secretas, y faltan escrutadores para el recuento. Nómbralos más abajo o propón elecciones con voto público.
elections-need-key = El reglamento exige elecciones secretas, y los escrutadores aún no han creado su clave. Pídeles que terminen o propón elecciones con voto público.
propose-open-elections = Proponer elecciones con voto público
about-open-elections = Con voto público, cualquiera puede ver qué ha votado cada miembro. El grupo vota antes este cambio, como cualquier cambio de sus reglas. El resto del reglamento no varía.
open-elections-title = Celebrar las elecciones con voto público
open-elections-pending = Ya hay una propuesta en curso para elegir con voto público.
wizard-secret-elections = Una elección secreta necesita al menos 5 votantes y 3 escrutadores. Un grupo más pequeño puede decidir que el voto sea público.
see-open-proposal = Ver la propuesta
propose-election = Convocar una elección
about-election = Los miembros pueden presentarse en cuanto convoques la elección. Se vota tras el preaviso.
election-title = Elección: { $role }
field-outgoing = ¿Qué plazas se renuevan?
hint-outgoing = Pueden volver a presentarse. Para sustituir a alguien a más de 90 días del fin de su mandato, hace falta al menos la mitad de las papeletas.
fault-no-vacancy = El cargo no tiene vacantes. Elige al menos a un titular.
field-places-to-fill = Plazas que cubrir
hint-places-to-fill = Incluye las plazas de los titulares salientes.
field-voting-method = Cómo se vota
voting-method-up-to = Una marca por plaza
voting-method-approval = Marcar cuantas candidaturas se quiera
voting-method-stv = Ordenar las candidaturas (voto único transferible, nunca secreto)
field-marks = Otro límite de marcas
hint-marks = Con menos marcas que plazas, una minoría puede obtener plaza más fácilmente.
fault-marks-when-ranking = Déjalo vacío si se ordenan las candidaturas.
propose-tellers = Nombrar escrutadores
about-tellers = Los escrutadores cuentan juntos los votos secretos. Elige miembros fiables e independientes entre sí. Sustituyen a los actuales, si los hay.
field-tellers = Escrutadores
hint-tellers = Elige de 3 a 9. Con 5, hay recuento aunque falten 2.
fault-tellers = Elige de { $least } a { $most } escrutadores. Has elegido { $count }.
field-tellers-needed = Escrutadores necesarios para un recuento
hint-tellers-needed = Déjalo vacío para que baste la mayoría, como 3 de 5.
propose-bylaws = Proponer un reglamento
about-bylaws = El reglamento añade a las reglas el preaviso, el voto secreto y las elecciones. El voto secreto es experimental.
bylaws-adopt = Adoptar un reglamento
bylaws-change = Cambiar el reglamento
bylaws-summary = Adoptar este reglamento
bylaws-heading = Reglamento: preaviso, voto secreto y elecciones
bylaws-none = Este grupo no tiene reglamento. Lo necesita para celebrar elecciones y votar en secreto.
bylaws-box = Urna: { $address }
field-notice-days = Días de preaviso
sentence-notice-days = El preaviso dura { $value } días.
field-counting-days = Días para el recuento
sentence-counting-days = Los escrutadores tienen { $value } días para el recuento.
field-demand-percent = Proporción que puede exigir el secreto
sentence-demand-percent = Durante el preaviso, el { $value }% de los votantes puede exigir el voto secreto.
hint-demand-percent = Hacen falta al menos 9 votantes. Escribe 0 para desactivarlo.
field-support-percent = Apoyo mínimo
sentence-support-percent = Una candidatura necesita el { $value }% de las papeletas para ganar.
field-max-proxies = Delegaciones
sentence-max-proxies = Un delegado puede votar por { $value } miembros más como máximo.
fault-delegate-full = { $name } no puede representar a nadie más: el límite por persona es { $limit }. Elige a otro miembro.
proxies-forbidden = El reglamento no permite delegar el voto.
field-bylaw = Garantías
hint-bylaw = El voto secreto necesita escrutadores, al menos 5 votantes con el mismo peso y una regla que no sea el consentimiento.
bylaw-elections = Las elecciones son secretas
bylaw-upstream = Votamos en secreto las decisiones conjuntas
bylaw-recusal = Nadie vota en las propuestas que tratan de su persona
field-notice-for = Decisiones con preaviso
hint-notice-for = Las elecciones siempre lo tienen.
field-secret-for = Otras decisiones que siempre son secretas
hint-secret-for = No se pueden proponer hasta que la clave de los escrutadores esté lista.

# Meetings

meeting-agenda = Orden del día
news-meeting = { $group }: reunión el { $at }: { $title }
agenda-empty = No hay propuestas en el orden del día.
agenda-edit = Editar el orden del día
field-agenda = Propuestas del orden del día
hint-agenda = Cada una mantiene su plazo de votación.
submit-agenda = Guardar orden del día
col-minutes-text = Acta
minutes-none = Tras la reunión, quien la convocó prepara aquí el acta. Los resultados de las votaciones se añaden automáticamente.
field-chair = Presidencia de la reunión
field-secretary = Secretaría de la reunión
fault-same-signer = La presidencia y la secretaría deben ser miembros distintos.
field-minutes-notes = Notas
hint-minutes-notes = Dónde fue la reunión, quién asistió y de qué se habló.
submit-minutes = Preparar el acta
minutes-edit = Corregir o actualizar el acta
minutes-sign-again = Si el texto cambia, hay que firmarlo de nuevo.
minutes-title = Acta: { $title }
minutes-action = Propuesta: { $action }
minutes-notes-heading = Notas (no proceden del registro de votaciones)
minutes-signatures = Firmas
minutes-signature = Firma de un acta
minutes-signed = ha firmado
minutes-imported = importada, sin verificar
minutes-not-officer = { $office } (no ocupa actualmente este cargo en el grupo)
minutes-unsigned = sin firmar
submit-sign-minutes = Firmar el acta
need-sign-minutes = Firma el acta de una reunión
minutes-final = Cuando firmen la presidencia y la secretaría, el acta no se podrá editar.
minutes-download = Descargar con las firmas
problem-minutes-are-final = La presidencia y la secretaría han firmado el acta de esta reunión, así que no se puede borrar ninguna parte.
problem-minutes-edited = El acta cambió mientras la editabas. Lee la versión actual y vuelve a enviar la tuya para sustituirla.
problem-minutes-changed = El acta ha cambiado. Abre la reunión y léela de nuevo antes de firmar.
problem-minutes-frozen = No puedes firmar actas hasta que la recuperación de tu cuenta se complete o se cancele.
problem-meeting-not-editable = Solo quien convocó, la presidencia y la secretaría pueden editar una reunión, y solo hasta que se firme el acta.

# Refusals by the group and the ballot box. The English must match the contracts' errors.

why-bylaws-range = { $what }: debe estar entre { $min } y { $max }, y es { $found }
why-bylaws-places = el número de plazas
why-bylaws-marks = el número de marcas
why-bylaws-voters = el número de votantes
why-bylaws-tellers = el número de escrutadores
why-bylaws-listed-twice = un miembro aparece dos veces
why-bylaws-missing = el grupo debe adoptar antes un reglamento
why-bylaws-box-admin = la urna no debe tener administrador
why-bylaws-election-alone = una elección debe ser la única acción de una propuesta nueva
why-bylaws-unequal = las elecciones y el voto secreto exigen un voto por persona, sin grupos miembros
why-bylaws-no-secrecy = el voto debe ser secreto, lo que exige { $need }
why-bylaws-needs-marks = marcar candidaturas en vez de ordenarlas
why-bylaws-needs-threshold = una regla de mayoría en vez del consentimiento
why-bylaws-needs-voters = al menos 5 votantes
why-bylaws-needs-tellers = suficientes escrutadores con la clave lista
why-bylaws-amendment = la nueva versión exige preaviso o voto secreto, así que debe ser una propuesta nueva
why-bylaws-uses-box = los votos de esta propuesta van a la urna
why-bylaws-not-in-box = la urna no admite esa petición para esta propuesta
why-bylaws-voting-started = la votación ya ha empezado
why-bylaws-in-notice = la propuesta { $proposal } está en preaviso, y aún no se vota
why-bylaws-notice-status = en preaviso
why-bylaws-notice-seconds = el preaviso en segundos
why-bylaws-counting-seconds = el plazo de recuento en segundos
why-bylaws-kinds = el número de tipos de decisión
why-bylaws-threshold = el umbral
why-bylaws-sunset = el preaviso y el recuento duran { $found } segundos, y al grupo le quedan { $max }
why-box-stage = eso solo es posible { $allowed }, no { $now }
why-box-in-notice = durante el preaviso
why-box-in-voting = durante la votación
why-box-in-counting = durante el recuento
why-box-counted = tras el recuento
why-box-too-few = tras una votación con muy pocas papeletas
why-box-not-counted = tras vencer el plazo de los escrutadores
why-box-no-election = la propuesta no es una elección
why-box-no-candidates = la elección no tiene candidaturas
why-box-candidates = el máximo de candidaturas es { $limit }, y serían { $found }
why-box-marks = el máximo de marcas es { $limit }, y hay { $found }
why-box-nominations = el máximo de candidaturas sin aceptar es { $limit }, y serían { $found }
why-box-own-nominations = el máximo de candidaturas sin aceptar propuestas por un miembro es { $limit }, y serían { $found }
why-box-nominated = el miembro { $seat } ya tiene una candidatura
why-box-not-a-candidate = el miembro { $seat } no se presenta
why-box-no-demand = no se puede exigir el voto secreto en esta propuesta
why-box-repeated = el miembro { $seat } ya lo ha hecho
why-box-secret = la votación es secreta
why-box-not-secret = la votación no es secreta
why-box-revision = la revisión de la papeleta debe ser mayor que { $last }, y es { $found }
why-box-in-person = el miembro { $seat } ya ha votado, así que nadie puede votar en su nombre
why-box-not-a-teller = el miembro { $seat } no es escrutador
why-box-step = la creación de la clave va por el paso { $next }, no por el { $found }
why-box-key-ready = la clave ya está creada
why-box-proof = la prueba de la marca { $mark } no vale para esta votación, este miembro y esta revisión
why-box-holder = quien ocupa el cargo solo puede presentarse si se renueva su plaza
why-box-coins = la urna no acepta dinero
why-box-other = la propuesta { $proposal } no usa esta urna
why-box-too-many = el máximo de { $what } es { $limit }, y hay { $found }
why-box-statement = una presentación admite { $limit } bytes, y tiene { $found }
why-box-skipped = se pueden saltar { $limit } revisiones, no { $found }
why-box-marked-twice = el miembro { $seat } aparece dos veces en la papeleta
why-box-unsigned = una papeleta secreta debe ser una orden firmada, para que los escrutadores comprueben su firma
why-box-no-ceremony = la propuesta { $proposal } no nombró a los escrutadores del grupo
why-box-length = «{ $what }» debe tener { $expected } bytes, y tiene { $found }
why-box-malformed = «{ $what }» contiene una clave, un punto o un escalar no válidos
why-box-limit-proof = la papeleta no demuestra que respeta el máximo de marcas, que es { $limit }
why-box-transport-key = la clave de transporte del escrutador con índice { $teller } no sirve para cifrar
why-box-commitment = el reparto del escrutador con índice { $teller } no coincide con su compromiso
why-box-dealing = la prueba del reparto del escrutador con índice { $teller } no es válida
why-box-confirmation = la confirmación del escrutador con índice { $teller } no vale para esta clave
why-box-share = la parte del escrutador con índice { $teller } no vale para esta clave y esta suma
why-box-total = el total de la marca { $mark } no es { $total }

# The same refusals as the web app words them for members.

plain-why-bylaws-missing = El grupo necesita antes un reglamento. Puedes proponerlo en la página Elecciones.
plain-why-bylaws-unequal = Las elecciones y el voto secreto solo funcionan si cada votante es una persona con un voto.
plain-why-bylaws-no-secrecy = El reglamento exige voto secreto, lo que requiere { $need }. Para usar el voto público, el grupo debe cambiar su reglamento.
plain-why-bylaws-amendment = Esta versión exige preaviso o voto secreto. Preséntala como una propuesta nueva.
plain-why-bylaws-election-alone = Una elección necesita su propia propuesta nueva.
plain-why-bylaws-uses-box = Esta votación usa otro tipo de papeleta. Abre la propuesta y vota allí.
plain-why-bylaws-not-in-box = Este paso no corresponde a esta propuesta. Tu página de inicio muestra qué puedes hacer ahora.
plain-why-bylaws-voting-started = No puedes retirar una elección ni una votación secreta cuando ya se ha empezado a votar.
plain-why-bylaws-in-notice = La votación aún no ha empezado. La propuesta indica cuándo empieza.
plain-why-bylaws-sunset = El grupo termina demasiado pronto: el preaviso y el recuento no dejarían tiempo para votar.
plain-why-full = Ese miembro no puede representar a nadie más: el límite por persona es { $limit }.
plain-why-box-stage = Solo puedes hacerlo { $allowed }.
plain-why-box-no-candidates = { nobody-stood }
plain-why-box-candidates = La papeleta está completa: una elección admite hasta { $limit } candidaturas.
plain-why-box-marks = Has elegido { $found } candidaturas, y el límite es { $limit }.
plain-why-box-nominations = Hay demasiadas candidaturas sin respuesta: el límite es { $limit }. Cada miembro aún puede presentarse por su cuenta.
plain-why-box-own-nominations = Has propuesto demasiadas candidaturas que siguen sin respuesta: el límite es { $limit }.
plain-why-box-nominated = Ese miembro ya tiene una candidatura.
plain-why-box-not-a-candidate = Ese miembro no se presenta. Abre la elección para ver las candidaturas.
plain-why-box-holder = Quien ocupa el cargo solo puede presentarse si se renueva su plaza.
plain-why-box-no-demand = Esta votación ya es secreta, o no puede serlo.
plain-why-box-repeated = Ya lo has hecho.
plain-why-box-secret = Esta votación ya es secreta. Vuelve a abrir la propuesta para continuar.
plain-why-box-not-secret = { plain-why-bylaws-uses-box }
plain-why-box-revision = Esta papeleta está desactualizada. Para cambiar tu voto, abre la propuesta y vota de nuevo.
plain-why-box-skipped = { plain-why-box-revision }
plain-why-box-in-person = Ese miembro ya ha votado, así que no puedes votar en su nombre.
plain-why-box-not-a-teller = Solo puede hacerlo un escrutador.
plain-why-box-step = Los escrutadores van por el paso { $next }, y esto era para el { $found }. Vuelve a abrir su página.
plain-why-box-key-ready = La clave de los escrutadores ya está creada.
plain-why-box-no-ceremony = El grupo tiene ahora otros escrutadores. Vuelve a abrir su página.
plain-why-box-proof = Esta papeleta está dañada, o es de otra votación u otro miembro. Vota con una papeleta nueva.
plain-why-box-limit-proof = { plain-why-box-proof }
plain-why-box-length = El resultado de la cabina está dañado, o corresponde a otra cosa. Repite este paso desde el principio.
plain-why-box-malformed = { plain-why-box-length }
plain-why-box-transport-key = { plain-why-box-length }
plain-why-box-total = { plain-why-box-length }
plain-why-box-share = Esto no coincide con tu parte de la clave. Repite este paso desde el principio, con el código que guardaste.
plain-why-box-commitment = { plain-why-box-share }
plain-why-box-dealing = { plain-why-box-share }
plain-why-box-confirmation = { plain-why-box-share }
